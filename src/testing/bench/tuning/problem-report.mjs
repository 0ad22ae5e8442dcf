// Runs generated problems, and prints those that fail and how many may.
import { rounded } from "#api/testkit/tuning-problems/draws.ts";
import { valuesText } from "#api/testkit/tuning-problems/settings.ts";
import { printTable } from "../../commands/measuring/table.ts";

/** @typedef {import("#api/testkit/tuning-problems/run-problem.ts").ProblemRun} ProblemRun */
/** @typedef {ProblemRun & { seed: number, description: string, brokenObjectives: readonly string[] }} Scored */

/**
 * What can go wrong in a problem, and in what percentage of the problems it may.
 *
 * @template Score
 * @typedef {{ label: string, title: string, percentMax: number, isIn: (score: Score) => boolean }} Failure
 */

/** @type {Failure<Scored>} */
export const OBJECTIVE_MISSED = {
  label: "OBJECTIVE MISSED",
  title: "end with an objective missed that the untuned run meets",
  percentMax: 0,
  isIn: ({ brokenObjectives }) => brokenObjectives.length > 0,
};

/** @type {Failure<Scored>} */
export const VIOLATION = {
  label: "VIOLATION",
  title: "violate an invariant",
  percentMax: 0,
  isIn: ({ violation }) => violation !== undefined,
};

/** @type {(figures: { current: number | null, candidate: number | null }) => string} */
const changeText = ({ current, candidate }) =>
  current === null || candidate === null ? "" : `${rounded(current)} -> ${rounded(candidate)}`;

/** @param {ProblemRun} run */
function printTrials({ trials, votes, changes }) {
  /** @type {(us: number | null) => string} */
  const seconds = (us) => (us === null ? "" : (us / 1_000_000).toFixed(1));
  console.log();
  printTable(
    trials.map((trial) => ({
      trial: trial.number,
      "from, s": seconds(trial.startedAtUs),
      "to, s": seconds(trial.endedAtUs),
      purpose: [trial.purpose, trial.interest ?? []].flat().join(" for "),
      values: valuesText(trial.values),
      nodes: trial.nodes.join(" "),
      verdict: trial.verdict,
      measured: changeText(trial),
      ...Object.fromEntries(
        Object.entries(trial.effects ?? {}).map(([name, one]) => [name, changeText(one)]),
      ),
    })),
  );
  console.log();
  for (const { variable, value, by, outcome, decidedBy, ballots = [] } of votes) {
    const stances = ballots.map(
      (one) => `${one.interest} ${one.cause} (${one.for.length} for, ${one.against.length} against)`,
    );
    console.log(
      `${valuesText({ [variable]: value })} of ${by}: ${outcome} by ${decidedBy}; ${stances.join(", ")}`,
    );
  }
  const agreed = changes.map(({ atS, values }) => `${valuesText(values)} by ${atS} s`);
  console.log(`Agreed: ${agreed.join("; ") || "no change"}\n`);
}

/**
 * Gives the scores, and for each kind of failure whether it is rare enough.
 *
 * @template {Scored} Score
 * @param {import("./rows/index.mjs").Bench} bench
 * @param {(input: { seed: number, checks: boolean }) => Promise<Score>} job
 * @param {readonly Failure<Score>[]} failures
 * @param {(score: Score) => readonly string[]} factsOf
 */
export async function reportProblems(bench, job, failures, factsOf) {
  const { problemSeeds, checksProblems, showsTrials, run } = bench;
  const pending = problemSeeds.map((seed) => run(job, { seed, checks: checksProblems }));
  /** @type {Score[]} */
  const scores = [];
  for (const next of pending) {
    const score = await next;
    scores.push(score);
    const { seed, final, brokenObjectives, violation = [], description } = score;
    const labels = failures.filter(({ isIn }) => isIn(score)).map(({ label }) => label);
    const misses = brokenObjectives.map((id) => `misses ${id}`);
    const facts = [`ends at ${valuesText(final)}`, factsOf(score), misses, violation].flat();
    if (showsTrials || labels.length > 0)
      console.log(`${seed}: ${labels.join(", ") || "ok"}: ${facts.join(", ")} | ${description}`);
    if (showsTrials) printTrials(score);
  }
  const totals = failures
    .filter((failure) => checksProblems || failure !== VIOLATION)
    .map(({ title, percentMax, isIn }) => ({
      title,
      count: scores.filter(isIn).length,
      allowed: Math.floor((percentMax * scores.length) / 100),
    }));
  console.log();
  printTable(
    totals.map(({ title, count, allowed }) => ({
      "problems that": title,
      [`of ${scores.length}`]: count,
      "at most": allowed,
    })),
  );
  return { scores, passes: totals.map(({ count, allowed }) => count <= allowed) };
}
