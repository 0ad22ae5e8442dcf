// The requests that are late or fail under surges, spikes and a ramp: the agents beside the simple baselines.

import { startAimd } from "#scenarios/serving/aimd.ts";
import { countsBetween, latencyQuantileMs } from "#scenarios/serving/read-clients.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { advance, openLanding, RANGE_FORMS, schedule, showMs } from "../landing-run.mjs";
import { STEP_S } from "../phases.mjs";
import { SURGE_PLANS } from "../surge-plans.mjs";
import { measureFixedSize, measureGrid } from "./grid.mjs";

/** @typedef {import("../landing-run.mjs").RangeForm} RangeForm */
/** @typedef {import("../phases.mjs").Policy & { range?: RangeForm }} Policy */
/** @typedef {import("../surge-plans.mjs").SurgePlan} SurgePlan */

const UNTUNED = { isTuning: false };
/** The clients have started by then, and no plan has begun. */
const START_S = 2;

/** @param {Policy & { plan: SurgePlan, seed: number }} input */
export async function playSurge({ plan, rule, ...options }) {
  const run = await openLanding({ batchSize: plan.batchSize, set: plan.set, ...options });
  schedule(run, plan.lines);
  const drive = rule && startAimd(run.world, rule);
  let [nowS, counts] = [START_S, advance(run, START_S)];
  const first = counts;
  const totals = plan.periods.map(({ untilS }) => {
    for (; nowS < untilS; nowS += STEP_S) {
      drive?.();
      counts = advance(run, STEP_S);
    }
    return counts.late + counts.failed;
  });
  return {
    lateOrFailed: totals.map((total, at) => total - (totals[at - 1] ?? 0)),
    medianMs: latencyQuantileMs(countsBetween(first, counts), 0.5) ?? Number.POSITIVE_INFINITY,
    violation: run.checks.firstViolation?.checker,
  };
}

/**
 * The lines of one plan in the table, and for each form of the range and each seed whether the agents kept its limits.
 *
 * @param {import("./index.mjs").Bench} bench
 * @param {SurgePlan} plan
 * @param {readonly (readonly [name: string, policy: Policy])[]} baselines
 */
async function measurePlan({ seeds, baselineSeeds, run }, plan, baselines) {
  /** @type {(seed: number, policy: Policy) => ReturnType<typeof playSurge>} */
  const play = (seed, policy) => run(playSurge, { ...policy, plan, seed });
  /** @type {(policy: string, seed: number, played: Awaited<ReturnType<typeof playSurge>>) => Record<string, string | number>} */
  const lineOf = (policy, seed, { lateOrFailed, medianMs }) => ({
    plan: plan.id,
    policy,
    seed,
    "late or failed": lateOrFailed.join("; "),
    "median, ms": showMs(medianMs),
  });
  /** @type {(range: RangeForm, seed: number) => Promise<{ isPassed: boolean, line: ReturnType<typeof lineOf> }>} */
  const measureAgents = async (range, seed) => {
    const [played, untuned] = await Promise.all([
      play(seed, { isTuning: true, range }),
      plan.isOverUntuned ? play(seed, UNTUNED) : undefined,
    ]);
    const limits = plan.periods.map((period, at) => period[range] + (untuned?.lateOrFailed[at] ?? 0));
    const isPassed =
      played.violation === undefined && played.lateOrFailed.every((count, at) => count <= (limits[at] ?? 0));
    const verdict = {
      limit: limits.join("; "),
      invariants: played.violation ?? "hold",
      passes: isPassed ? "yes" : "no",
    };
    return { isPassed, line: { ...lineOf(`agents, ${range}`, seed, played), ...verdict } };
  };
  const agents = RANGE_FORMS.map((range) => Promise.all(seeds.map((seed) => measureAgents(range, seed))));
  /** @type {(played: Awaited<ReturnType<typeof playSurge>>) => number} */
  const totalOf = ({ lateOrFailed }) => lateOrFailed.reduce((sum, count) => sum + count, 0);
  const others = baselines.flatMap(([name, policy]) =>
    baselineSeeds.map(async (seed) => {
      const played = await play(seed, policy);
      const tuned = await Promise.all(RANGE_FORMS.map((range) => play(seed, { isTuning: true, range })));
      const beaten = RANGE_FORMS.filter((_, at) => totalOf(played) < totalOf(tuned[at] ?? played));
      return { ...lineOf(name, seed, played), "beats the agents": beaten.join(", ") || "no" };
    }),
  );
  const [results, otherLines] = await Promise.all([Promise.all(agents), Promise.all(others)]);
  return {
    lines: [...results.flat().map(({ line }) => line), ...otherLines],
    passes: results.map((ofForm) => ofForm.map(({ isPassed }) => isPassed)),
  };
}

/** @param {RangeForm} range */
function describeLimits(range) {
  const limits = SURGE_PLANS.map(
    ({ id, periods, isOverUntuned }) =>
      `${periods.map((period) => period[range]).join(" and ")}${isOverUntuned ? " more than with tuning=off" : ""} in ${id}`,
  );
  return `with a ${range} range at most ${limits.join(", ")}`;
}

/** @type {import("./index.mjs").Row} */
export const surges = {
  id: "surges",
  title: "two tenfold surges, short spikes, a ramp, and a mild surge with a crash",
  goal: `late or failed requests are ${RANGE_FORMS.map(describeLimits).join("; ")}.`,
  jobs: [measureFixedSize, playSurge],
  async measure(bench) {
    // The grid is costly, and only a baseline needs it.
    const batchSize = bench.baselineSeeds.length > 0 ? (await measureGrid(bench)).bestFixed : 0;
    /** @type {[string, Policy][]} */
    const baselines = [
      ["tuning=off", UNTUNED],
      ["AIMD on backlog", { isTuning: false, rule: "backlog" }],
      ["AIMD on latency", { isTuning: false, rule: "latency" }],
      [`fixed size ${batchSize}`, { isTuning: false, batchSize }],
    ];
    const results = await Promise.all(bench.plans.map((plan) => measurePlan(bench, plan, baselines)));
    printTable(results.flatMap(({ lines }) => lines));
    return results.flatMap(({ passes }) => passes);
  },
};
