// The requests that are late or fail in a whole day: the agents beside the batch size that was best in hindsight.

import { sumBy } from "#beam/numeric/index.ts";
import { startAimd } from "#scenarios/serving/aimd.ts";
import { SETTINGS } from "#scenarios/serving/model/settings.ts";
import { countsBetween } from "#scenarios/serving/read-clients.ts";
import { quantileOf } from "../../../commands/measuring/statistics.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { drawDay, GIVEN_DAY, WRITTEN_DAYS } from "../days.mjs";
import { advance, openLanding, schedule } from "../landing-run.mjs";
import { STEP_S } from "../phases.mjs";
import { LIGHT } from "../surge-plans.mjs";

/** @typedef {import("../days.mjs").Day} Day */
/** @typedef {import("./index.mjs").Bench} Bench */

const DRAWN_DAYS = 12;
/** The agents must beat the best fixed size on five days in six. */
const winsNeeded = (/** @type {number} */ days) => Math.ceil((5 * days) / 6);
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
 * @param {import("../phases.mjs").Policy & { day: Day, seed: number, range?: import("../landing-run.mjs").RangeForm, set?: readonly string[], giveUpAt?: number }} input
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

/** @type {(bench: Bench, input: { day: Day, seed: number }) => ReturnType<typeof playDay>} */
const playAimd = ({ run }, input) => run(playDay, { ...input, ...BASELINE, rule: "backlog" });

/**
 * @param {Bench} bench
 * @param {number} seed
 */
async function compareOnGivenDay(bench, seed) {
  const input = { day: GIVEN_DAY, seed };
  const [agents, fixed, aimd] = await Promise.all([
    bench.run(playDay, { ...input, isTuning: true }),
    findBestSize(bench, input, [1]),
    playAimd(bench, input),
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
  return { line, isPassed: isAhead && agents.violation === undefined };
}

/** @type {import("./index.mjs").Row} */
export const givenDay = {
  id: "day",
  title: `the Tuning page's day, with ${GIVEN_DAY.title}`,
  goal: "fewer requests are late or fail than with the best fixed batch size, and all invariants hold.",
  jobs: [playDay],
  async measure(bench) {
    const results = await Promise.all(bench.seeds.map((seed) => compareOnGivenDay(bench, seed)));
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

/**
 * @param {Bench} bench
 * @param {{ day: Day, seed: number }} input
 */
async function compareBothForms(bench, input) {
  const team = { ...input, isTuning: true, set: LIGHT };
  const [declared, learnt, fixed, aimd] = await Promise.all([
    bench.run(playDay, { ...team, range: /** @type {const} */ ("declared") }),
    bench.run(playDay, { ...team, range: /** @type {const} */ ("learnt") }),
    findBestSize(bench, input, [4, 2, 1]),
    playAimd(bench, input),
  ]);
  return {
    seed: input.seed,
    declared: declared.lateOrFailed,
    learnt: learnt.lateOrFailed,
    "best fixed size": fixed.batchSize,
    "its count": fixed.lateOrFailed,
    "AIMD on backlog": aimd.lateOrFailed,
    invariants: declared.violation ?? learnt.violation ?? "hold",
    "that size suits the day": fixed.suitsDay ? "yes" : "no",
    day: input.day.title,
  };
}

/**
 * A row that plays each day on a seed of its own, with a declared and with a learnt range.
 * `released` is what the agents of release 0.8.0 lost on these days in all, and is the yardstick on other seeds too.
 *
 * @param {{ id: string, title: string, count: number, dayAt: (at: number, seed: number) => Day, released: { firstSeed: number, total: number } }} options
 * @returns {import("./index.mjs").Row}
 */
function defineDaysRow({ id, title, count, dayAt, released }) {
  const half = Math.floor(released.total / 2);
  return {
    id,
    title,
    goal: `with a declared range, fewer requests are late or fail than with the best fixed size on ${winsNeeded(count)} days, and at most ${half} in all; with a learnt range, at most ${released.total}, as in release 0.8.0 from seed ${released.firstSeed}; all invariants hold.`,
    passingShare: 1,
    jobs: [playDay],
    async measure(bench) {
      const seeds = Array.from({ length: count }, (_, at) => (bench.seeds[0] ?? 0) + at);
      const lines = await Promise.all(
        seeds.map((seed, at) => compareBothForms(bench, { day: dayAt(at, seed), seed })),
      );
      printTable(lines);
      /** @param {"declared" | "learnt" | "AIMD on backlog"} column */
      const summarize = (column) => ({
        policy: column,
        "days won": lines.filter((line) => line[column] < line["its count"]).length,
        total: sumBy(lines, (line) => line[column]),
      });
      const declared = summarize("declared");
      const learnt = summarize("learnt");
      console.log();
      printTable([declared, learnt, summarize("AIMD on backlog")]);
      return [
        declared["days won"] >= winsNeeded(count),
        declared.total <= half,
        learnt.total <= released.total,
        lines.every(({ invariants }) => invariants === "hold"),
      ];
    },
  };
}

export const drawnDays = defineDaysRow({
  id: "drawn-days",
  title: `${DRAWN_DAYS} days, each drawn from its seed, with a peak, a ramp, slow machines and a crash in any order`,
  count: DRAWN_DAYS,
  dayAt: (_, seed) => drawDay(seed),
  released: { firstSeed: 42_001, total: 31_472 },
});

export const writtenDays = defineDaysRow({
  id: "written-days",
  title: `${WRITTEN_DAYS.length} days of other kinds, with spikes, a sawtooth, and slow machines or faults in a surge`,
  count: WRITTEN_DAYS.length,
  dayAt: (at) => /** @type {Day} */ (WRITTEN_DAYS[at]),
  released: { firstSeed: 54_001, total: 32_782 },
});
