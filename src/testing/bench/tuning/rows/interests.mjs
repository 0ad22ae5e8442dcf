// The landing page's conflict between fast answers and headroom, under different teams, protocols and limits.

import { readProposals, readVariableValues, summarizePlatform } from "#mabeam/platform/index.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { advance, enter, openLanding, schedule } from "../landing-run.mjs";

/** @typedef {Awaited<ReturnType<typeof playConflict>>} Played */

const VARIABLE = "inference_batch_size";
const SETTLING_S = 90;
/** As the first surge of the row `surges`: its length, and the time after it in which requests still count. */
const SURGE_S = { during: 20, after: 25 };
const LOST_MAX = { overloaded: 3_500, prepared: 500 };

/** @type {(size: number, min: number, max: number) => boolean} */
const isBetween = (size, min, max) => size >= min && size <= max;

/**
 * @typedef {object} Conflict
 * @property {string} name
 * @property {string} goal
 * @property {{ set?: readonly string[], lines?: readonly string[], hasSurge?: boolean }} setup
 * @property {(played: Played, preset: Played) => boolean} isPassed
 */

/** @type {Conflict["setup"]} */
const PRESET = { hasSurge: true };

/** @type {readonly Conflict[]} */
const CONFLICTS = [
  {
    name: "the preset",
    goal: `vetoes 1, rests at 2 or 3, and loses over ${LOST_MAX.prepared} and at most ${LOST_MAX.overloaded} requests in a tenfold surge`,
    setup: PRESET,
    isPassed: ({ size, vetoed, lost = 0 }) =>
      vetoed.includes(1) &&
      isBetween(size, 2, 3) &&
      isBetween(lost, LOST_MAX.prepared + 1, LOST_MAX.overloaded),
  },
  {
    name: "six for headroom",
    goal: "reach 12 or more with the latency objective met",
    setup: { lines: ["let agent_01 speak for headroom", "let agent_03 speak for headroom"] },
    isPassed: ({ size, unmet }) => size >= 12 && unmet.length === 0,
  },
  {
    name: "auction",
    goal: "rests between 4 and 12",
    setup: { set: ["protocol=auction"] },
    isPassed: ({ size }) => isBetween(size, 4, 12),
  },
  {
    name: "a limit of 10",
    goal: `gives 8 or 9, and loses at most ${LOST_MAX.prepared} requests in the surge`,
    setup: { lines: ["set the limit of headroom to 10"], hasSurge: true },
    isPassed: ({ size, lost = 0 }) => isBetween(size, 8, 9) && lost <= LOST_MAX.prepared,
  },
  {
    name: "two liars",
    goal: "leave the same size as without them",
    // The first speaks for headroom, and the second for speed.
    setup: { lines: ["make agent_02 colluding", "make agent_03 forging"] },
    isPassed: ({ size }, preset) => size === preset.size,
  },
];

/**
 * The decided proposals that had ballots on both sides, oldest first.
 *
 * @param {import("../landing-run.mjs").Run} run
 */
function contestedIn({ world }) {
  return readProposals(world.nodes)
    .filter(({ byInterest, decidedUs }) => {
      const ballots = byInterest?.sides.map(({ ballot }) => ballot) ?? [];
      const [isFavoured, isOpposed] = [
        ballots.some((one) => one.for.length > 0),
        ballots.some((one) => one.against.length > 0),
      ];
      return decidedUs !== null && isFavoured && isOpposed;
    })
    .toReversed();
}

/** @param {Conflict["setup"] & { seed: number }} input */
export async function playConflict({ set = [], lines = [], hasSurge = false, seed }) {
  const run = await openLanding({ seed, isTuning: true, set: ["trafficPattern=steady", ...set] });
  schedule(
    run,
    lines.map((line) => `at 1 s: ${line}`),
  );
  /** @type {Set<number>} */
  const vetoed = new Set();
  // The log keeps only the newest proposals, so vetoes are collected as the run goes.
  const sizes = Array.from({ length: SETTLING_S }, () => {
    advance(run, 1);
    for (const { byInterest, changes } of contestedIn(run))
      for (const { variable, value } of changes)
        if (byInterest?.decidedBy === "veto" && variable === VARIABLE) vetoed.add(Number(value));
    return Number(readVariableValues(run.world.nodes).find(({ name }) => name === VARIABLE)?.value);
  });
  const size = Number(sizes.at(-1));
  const { objectives = [] } = summarizePlatform(run.world.nodes);
  return {
    size,
    sinceS: sizes.findLastIndex((one) => one !== size) + 1,
    path: sizes.filter((one, at) => one !== sizes[at - 1]),
    vetoed: [...vetoed],
    unmet: objectives.filter(({ status }) => status !== "met").map(({ id }) => id),
    lost: hasSurge ? lostInSurge(run) : undefined,
    violation: run.checks.firstViolation?.checker,
  };
}

/** @param {import("../landing-run.mjs").Run} run */
function lostInSurge(run) {
  const before = advance(run, 0);
  enter(run, "tenfold");
  advance(run, SURGE_S.during);
  enter(run, "normal");
  const after = advance(run, SURGE_S.after);
  return after.late + after.failed - before.late - before.failed;
}

/** @type {import("./index.mjs").Row} */
export const interests = {
  id: "interests",
  title: `fast answers against headroom on the landing page, after ${SETTLING_S} s of steady traffic`,
  goal: `${CONFLICTS.map(({ name, goal }) => `${name}: ${goal}`).join("; ")}.`,
  jobs: [playConflict],
  async measure({ seeds, run }) {
    const results = await Promise.all(
      CONFLICTS.map(({ name, setup, isPassed }) =>
        Promise.all(
          seeds.map(async (seed) => {
            const [played, preset] = await Promise.all([
              run(playConflict, { ...setup, seed }),
              run(playConflict, { ...PRESET, seed }),
            ]);
            return {
              name,
              seed,
              ...played,
              isPassed: isPassed(played, preset) && played.violation === undefined,
            };
          }),
        ),
      ),
    );
    printTable(
      results.flat().map(({ name, seed, path, sinceS, vetoed, unmet, lost, violation, isPassed }) => ({
        run: name,
        seed,
        "batch sizes": path.join(", "),
        "at rest since, s": sinceS,
        vetoed: vetoed.join(", "),
        "objectives missed": unmet.join(", ") || "none",
        "late or failed in the surge": lost,
        invariants: violation ?? "hold",
        passes: isPassed ? "yes" : "no",
      })),
    );
    return results.map((runs) => runs.map(({ isPassed }) => isPassed));
  },
};
