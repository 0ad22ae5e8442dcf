// The requests that are late or fail in a whole day: the agents beside the batch size that was best in hindsight.

import { startAimd } from "#scenarios/serving/aimd.ts";
import { SETTINGS } from "#scenarios/serving/model/settings.ts";
import { countsBetween } from "#scenarios/serving/read-clients.ts";
import { quantileOf } from "../../../commands/measuring/statistics.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { drawDay, GIVEN_DAY } from "../days.mjs";
import { advance, openLanding, schedule } from "../landing-run.mjs";
import { STEP_S } from "../phases.mjs";
import { LIGHT } from "../surge-plans.mjs";

/** @typedef {import("../days.mjs").Day} Day */
/** @typedef {import("./index.mjs").Bench} Bench */

const DRAWN_DAYS = 12;
/** A run without tuning needs no team. Its counts are within 2% of the preset's. */
const BASELINE = { isTuning: false, set: [...LIGHT, "agentsPerNode=1"] };
/** The clients have started by then, and no day has left its quiet start. */
const START_S = 2;
/** A period begins with the backlog of the one before it, so its first second does not count towards its objectives. */
const BACKLOG_S = 1;

/** @param {ReturnType<typeof advance>} counts */
function meetsObjectives({ succeeded, late, failed }) {
  return failed <= 0.01 * (succeeded + failed) && late <= 0.05 * succeeded;
}

/**
 * A run that has lost more than `giveUpAt` requests stops there.
 *
 * @param {import("../phases.mjs").Policy & { day: Day, seed: number, set?: readonly string[], giveUpAt?: number }} input
 */
export async function playDay({ day, rule, giveUpAt = Number.POSITIVE_INFINITY, ...options }) {
  const run = await openLanding({ scenario: day.scenario, ...options });
  schedule(run, day.lines);
  const drive = rule && startAimd(run.world, rule);
  let [nowS, counts] = [START_S, advance(run, START_S)];
  /** @param {number} untilS */
  const playUntil = (untilS) => {
    for (; nowS < untilS && counts.late + counts.failed <= giveUpAt; nowS += STEP_S) {
      drive?.();
      counts = advance(run, STEP_S);
    }
    return counts;
  };
  const areMet = day.endsS.map((endS) =>
    meetsObjectives(countsBetween(playUntil(nowS + BACKLOG_S), playUntil(endS))),
  );
  return {
    lateOrFailed: counts.late + counts.failed,
    suitsDay: areMet.every(Boolean),
    violation: run.checks.firstViolation?.checker,
  };
}

/**
 * Moves from a size of 12 for as long as a neighbour loses fewer requests, with each of these steps in turn.
 *
 * @param {Bench} bench
 * @param {{ day: Day, seed: number }} input
 * @param {readonly number[]} steps
 */
async function findBestSize({ run }, input, steps) {
  const { min, max } = SETTINGS.batchSize;
  let best = { batchSize: 12, ...(await run(playDay, { ...input, ...BASELINE, batchSize: 12 })) };
  const tried = new Set([best.batchSize]);
  for (const step of steps.flatMap((size) => [-size, size]))
    for (
      let batchSize = best.batchSize + step;
      batchSize >= min && batchSize <= max && !tried.has(batchSize);
      batchSize += step
    ) {
      tried.add(batchSize);
      const played = await run(playDay, { ...input, ...BASELINE, batchSize, giveUpAt: best.lateOrFailed });
      if (played.lateOrFailed >= best.lateOrFailed) break;
      best = { batchSize, ...played };
    }
  return best;
}

/**
 * @param {Bench} bench
 * @param {{ day: Day, seed: number, set?: readonly string[] }} input
 * @param {readonly number[]} steps those of the search for the best size
 */
async function compareOnDay(bench, { day, seed, ...team }, steps) {
  const [agents, fixed, aimd] = await Promise.all([
    bench.run(playDay, { day, seed, isTuning: true, ...team }),
    findBestSize(bench, { day, seed }, steps),
    bench.run(playDay, { day, seed, ...BASELINE, rule: "backlog" }),
  ]);
  const isAhead = agents.lateOrFailed < fixed.lateOrFailed;
  const line = {
    seed,
    agents: agents.lateOrFailed,
    "best fixed size": fixed.batchSize,
    "its count": fixed.lateOrFailed,
    "AIMD on backlog": aimd.lateOrFailed,
    "agents lose fewer": isAhead ? "yes" : "no",
    invariants: agents.violation ?? "hold",
  };
  return {
    line,
    title: day.title,
    isSuited: fixed.suitsDay,
    isPassed: isAhead && agents.violation === undefined,
  };
}

/** @type {import("./index.mjs").Row} */
export const givenDay = {
  id: "day",
  title: `the Tuning page's day, with ${GIVEN_DAY.title}`,
  goal: "fewer requests are late or fail than with the best fixed batch size, and all invariants hold.",
  jobs: [playDay],
  async measure(bench) {
    const results = await Promise.all(
      bench.seeds.map((seed) => compareOnDay(bench, { day: GIVEN_DAY, seed }, [1])),
    );
    printTable(results.map((one) => one.line));
    /** @param {"agents" | "its count" | "AIMD on backlog"} column */
    const medianOf = (column) =>
      quantileOf(
        results.map(({ line }) => line[column]),
        0.5,
      );
    console.log(
      `\nMedians: ${medianOf("agents")} with the agents, ${medianOf("its count")} with the best size, ${medianOf("AIMD on backlog")} with AIMD.`,
    );
    return results.map(({ isPassed }) => isPassed);
  },
};

/** @type {import("./index.mjs").Row} */
export const drawnDays = {
  id: "drawn-days",
  title: `${DRAWN_DAYS} days, each drawn from its seed, with a peak, a ramp, slow machines and a crash in any order`,
  goal: "on 80% of the days that no fixed batch size suits, fewer requests are late or fail than with the best one.",
  passingShare: 0.8,
  jobs: [playDay],
  async measure(bench) {
    const seeds = Array.from({ length: DRAWN_DAYS }, (_, i) => (bench.seeds[0] ?? 0) + i);
    const results = await Promise.all(
      seeds.map((seed) => compareOnDay(bench, { day: drawDay(seed), seed, set: LIGHT }, [4, 2, 1])),
    );
    printTable(
      results.map(({ line, title, isSuited }) => ({
        ...line,
        "that size suits the day": isSuited ? "yes" : "no",
        day: title,
      })),
    );
    return results.filter(({ isSuited }) => !isSuited).map(({ isPassed }) => isPassed);
  },
};
