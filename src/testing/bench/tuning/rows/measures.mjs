// Users' variables with a `measure`: how close the team comes to the best, and what more agents gain.
import { spawnSync } from "node:child_process";
import { medianOf } from "../../../commands/measuring/statistics.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { percent, solve } from "../problems.mjs";

/** @typedef {import("./index.mjs").Row} Row */
/** @typedef {Parameters<typeof solve>[0]} Input */

const SECONDS = 60;
const REGRET_MAX = 0.01;
/**
 * The most calls of `measure` that a problem may take. They are 1.5 times those of a team in which each agent searched and
 * voted alone, as the mean of the seeds 1 and 2.
 *
 * @type {Readonly<Record<Input["problem"], number>>}
 */
const CALLS_MAX = { noisy: 10_152, "small-gain": 3_108, coupled: 18_168 };

/** @type {(problem: Input["problem"], seed: number) => Input} */
const inputOf = (problem, seed) => ({
  problem,
  seed,
  seconds: SECONDS,
  parameters: {},
});

/**
 * The regrets of Optuna's TPE, or undefined without it. `PYTHON` names an interpreter that has it.
 *
 * @type {(runs: readonly (readonly [problem: string, seed: number, calls: number])[]) => readonly number[] | undefined}
 */
function askOptuna(runs) {
  const script = "src/testing/bench/tuning/optuna_tpe.py";
  const { status, stdout } = spawnSync(process.env["PYTHON"] ?? "python3", [script], {
    input: JSON.stringify(runs),
    encoding: "utf8",
  });
  return status === 0 ? JSON.parse(stdout) : undefined;
}

/** @type {(regrets: readonly number[]) => string} */
const spread = (regrets) => `${percent(medianOf(regrets))} (${percent(Math.max(...regrets))})`;

/** @type {Row} */
export const optimum = {
  id: "optimum",
  title: "noise, a small gain, and coupled variables",
  goal: `within ${percent(REGRET_MAX)}% of the best after ${SECONDS} s, within the problem's budget of calls.`,
  jobs: [solve],
  async measure({ seeds, run }) {
    const rows = await Promise.all(
      /** @type {Input["problem"][]} */ (Object.keys(CALLS_MAX)).map(async (problem) => {
        const pooled = await Promise.all(seeds.map((seed) => run(solve, inputOf(problem, seed))));
        const passes = pooled.map(
          (one) => one.regret <= REGRET_MAX && one.calls <= CALLS_MAX[problem] && one.violation === undefined,
        );
        return { problem, pooled, passes };
      }),
    );
    printTable(
      rows.map(({ problem, pooled, passes }) => {
        const optuna = askOptuna(seeds.map((seed, at) => [problem, seed, pooled[at]?.calls ?? 0]));
        return {
          problem,
          passed: `${passes.filter(Boolean).length} of ${passes.length}`,
          "from the best, %: median (worst)": spread(pooled.map(({ regret }) => regret)),
          "calls: median (most)": `${medianOf(pooled.map(({ calls }) => calls))} (${Math.max(...pooled.map(({ calls }) => calls))})`,
          "budget of calls": CALLS_MAX[problem],
          "Optuna's TPE, %": optuna === undefined ? "not installed" : spread(optuna),
          invariants: pooled.find(({ violation }) => violation)?.violation ?? "hold",
        };
      }),
    );
    return rows.map(({ passes }) => passes);
  },
};

/** @type {Row} */
export const teamSize = {
  id: "team-size",
  title: "ten agents against one, on a 10% gain under 20% noise",
  goal: "the right decision in a third of the time, counted from the start of the run.",
  jobs: [solve],
  async measure({ seeds, run }) {
    /** @type {(seed: number, team: object) => Promise<number>} */
    const decidedS = async (seed, team) => {
      const input = { ...inputOf("small-gain", seed), seconds: 300, stopsAtBest: true };
      const { regret, endedS } = await run(solve, { ...input, parameters: team });
      return regret === 0 ? endedS : Number.POSITIVE_INFINITY;
    };
    const rows = await Promise.all(
      seeds.map(async (seed) => ({
        seed,
        "ten, s": await decidedS(seed, {}),
        "one, s": await decidedS(seed, { nodes: 1, agentsPerNode: 1 }),
      })),
    );
    printTable(rows);
    // The two runs of a seed share nothing, so each team of ten is compared with the median single agent.
    const oneS = medianOf(rows.map((row) => row["one, s"]));
    console.log(`\nMedians: ${medianOf(rows.map((row) => row["ten, s"]))} s against ${oneS} s.`);
    return rows.map((row) => row["ten, s"] <= oneS / 3);
  },
};
