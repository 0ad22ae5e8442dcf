// One run through normal traffic, tenfold traffic, normal traffic again and slow nodes, and the table that compares such runs.

import { readLeader } from "#foundation/consensus/index.ts";
import { startAimd } from "#scenarios/serving/aimd.ts";
import { GATEWAY } from "#scenarios/serving/model/names.ts";
import { countsBetween, latencyQuantileMs } from "#scenarios/serving/read-clients.ts";
import { readAll } from "#scenarios/serving/readings.ts";
import { quantileOf } from "../../commands/measuring/statistics.ts";
import { printTable } from "../../commands/measuring/table.ts";
import { act, advance, enter, openLanding, schedule, showMs } from "./landing-run.mjs";
import { measureGrid, NEAR_BEST } from "./rows/grid.mjs";

/** @typedef {import("./landing-run.mjs").Run} Run */
/** @typedef {{ isTuning: boolean, isUnlimited?: boolean, batchSize?: number, rule?: import("#scenarios/serving/aimd.ts").AimdRule }} Policy */
/** @typedef {Awaited<ReturnType<typeof playPhases>>} Played */

const PHASES = /** @type {const} */ (["normal", "tenfold", "normal", "slow"]);
const PHASE_TITLES = ["normal", "tenfold", "normal again", "slow nodes"];
const SURGE = PHASES.indexOf("tenfold");
export const STEP_S = 0.25;
const WINDOW_S = 5;
const WINDOW_STEPS = WINDOW_S / STEP_S;

/** @type {(run: Run) => readonly import("#scenarios/serving/model/gateway.ts").Gateway[]} */
const gatewaysOf = ({ world }) => readAll(world.nodes, GATEWAY);

/**
 * Each begins while the agents react to a change, and lasts a sixth of the phase. The liars never stop.
 *
 * @type {(run: Run, phase: number, phaseS: number) => readonly string[]}
 */
function faultsOf({ world }, phase, phaseS) {
  const lasting = `for ${Math.round(phaseS / 6)} s`;
  const leader = `n${(readLeader(world.nodes)?.node ?? 0) + 1}`;
  if (phase === 0) return ["make agent_03 colluding", "make agent_08 forging"];
  if (phase === SURGE) return [`crash ${leader} ${lasting}`];
  return [`cut off ${leader}, ${leader === "n5" ? "n4" : "n5"} ${lasting}`];
}

/** @param {Policy & { seed: number, phaseS: number, hasFaults: boolean, phases: number }} input */
export async function playPhases({ phaseS, hasFaults, phases, rule, isUnlimited, ...options }) {
  const run = await openLanding(options);
  if (isUnlimited) schedule(run, ["at 1 s: remove the limit of headroom"]);
  const drive = rule && startAimd(run.world, rule);
  /** @type {(counts: ReturnType<typeof advance>) => number} */
  const p95Of = (counts) => latencyQuantileMs(counts, 0.95) ?? Number.POSITIVE_INFINITY;
  const results = PHASES.slice(0, phases).map((condition, phase) => {
    enter(run, condition);
    const first = advance(run, 0);
    const readings = Array.from({ length: phaseS / STEP_S }, (_, step) => {
      if (hasFaults && step === Math.round(phaseS / 20 / STEP_S)) act(run, faultsOf(run, phase, phaseS));
      drive?.();
      return advance(run, STEP_S);
    });
    const all = countsBetween(first, readings.at(-1) ?? first);
    const sizes = gatewaysOf(run).map(({ settings }) => settings.batchSize);
    return {
      windowP95sMs: readings
        .slice(WINDOW_STEPS - 1)
        .map((end, i) => p95Of(countsBetween(readings[i - 1] ?? first, end))),
      p95Ms: p95Of(all),
      lateOrFailed: all.late + all.failed,
      // The median, because a minority of the nodes may be on trial.
      batchSize: quantileOf(sizes, 0.5),
    };
  });
  return { phases: results, violation: run.checks.firstViolation?.checker };
}

/**
 * The end of the last window whose p95 is over the limit: 0 if there is none, and infinite if it is the phase's last.
 *
 * @type {(windowP95sMs: readonly number[], limitMs: number) => number}
 */
function settlingTimeS(windowP95sMs, limitMs) {
  const last = windowP95sMs.findLastIndex((p95Ms) => p95Ms > limitMs);
  if (last === windowP95sMs.length - 1) return Number.POSITIVE_INFINITY;
  return last < 0 ? 0 : WINDOW_S + last * STEP_S;
}

/**
 * Prints the agents' runs beside the baselines'. Returns the figures of each seed, for each team of agents.
 *
 * Headroom has a limit that no batch size meets in the surge or on slow nodes, so it vetoes smaller batches
 * there. The preset's team is therefore timed only at normal traffic, and a second team without that limit in every phase.
 *
 * @param {import("./rows/index.mjs").Bench} bench
 * @param {{ hasFaults: boolean }} row
 */
export async function comparePolicies(bench, { hasFaults }) {
  const { seeds, baselineSeeds, phaseS, run } = bench;
  const { bestMs, bestFixed } = await measureGrid(bench);
  /** @type {(seed: number, policy: Policy, phases?: number) => Promise<Played>} */
  const play = (seed, policy, phases = PHASES.length) =>
    run(playPhases, { ...policy, seed, phaseS, hasFaults, phases });
  /** @type {[string, Policy, readonly number[]][]} */
  const teams = [
    ["agents", { isTuning: true }, seeds],
    ["agents, headroom without a limit", { isTuning: true, isUnlimited: true }, seeds],
  ];
  /** @type {typeof teams} */
  const policies = [
    ...teams,
    [`fixed size ${bestFixed}`, { isTuning: false, batchSize: bestFixed }, baselineSeeds],
    ["AIMD on latency", { isTuning: false, rule: "latency" }, baselineSeeds],
    ["AIMD on backlog", { isTuning: false, rule: "backlog" }, baselineSeeds],
  ];
  const results = await Promise.all(
    policies.flatMap(([name, policy, own]) =>
      own.map(async (seed) => {
        const [played, untuned] = await Promise.all([
          play(seed, policy),
          play(seed, { isTuning: false }, SURGE + 1),
        ]);
        const settledS = PHASES.map((condition, i) =>
          settlingTimeS(played.phases[i]?.windowP95sMs ?? [], NEAR_BEST * bestMs[condition]),
        );
        const [surge = 0, untunedSurge = 0] = [played, untuned].map(
          ({ phases }) => phases[SURGE]?.lateOrFailed,
        );
        const timedS = settledS.filter((_, i) => policy.isUnlimited || PHASES[i] === "normal");
        const times = { settledS, slowestS: Math.max(...timedS) };
        return { name, seed, ...played, isTuning: policy.isTuning, ...times, surge, untunedSurge };
      }),
    ),
  );
  printPolicies(results, bestMs);
  return teams.map(([team]) => results.filter(({ name }) => name === team));
}

/**
 * @param {readonly (Played & { name: string, seed: number, isTuning: boolean, settledS: number[], surge: number, untunedSurge: number })[]} results
 * @param {import("./rows/grid.mjs").ByCondition} bestMs
 */
function printPolicies(results, bestMs) {
  printTable(
    results.map(({ name, seed, phases, settledS, surge, untunedSurge, isTuning, violation }) => ({
      policy: name,
      seed,
      ...Object.fromEntries(
        phases.map(({ p95Ms, batchSize }, i) => [
          PHASE_TITLES[i],
          `${Number.isFinite(settledS[i]) ? `${settledS[i]} s` : "never"}, ${showMs(p95Ms)}, ${batchSize}`,
        ]),
      ),
      "late or failed in the surge": surge,
      "with tuning=off": untunedSurge,
      "in all phases": phases.reduce((sum, { lateOrFailed }) => sum + lateOrFailed, 0),
      invariants: isTuning ? (violation ?? "hold") : "not checked",
    })),
  );
  const limits = PHASES.map((condition) => showMs(NEAR_BEST * bestMs[condition])).join(", ");
  console.log(
    `\nA phase shows the time until the p95 of every ${WINDOW_S} s window stays within its limit (${limits} ms), the p95 of the\n` +
      "whole phase in ms, and the batch size at its end. All requests count, also those on trial nodes.",
  );
}
