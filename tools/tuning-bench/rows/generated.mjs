// Generated live tuning problems, each a user's feature whose best values are known.
import { rounded } from "../../../src/api/testkit/tuning-problems/draws.ts";
import { scoreProblem } from "../../../src/api/testkit/tuning-problems/score.ts";
import { valuesText } from "../../../src/api/testkit/tuning-problems/settings.ts";
import { printTable } from "../../../src/dev/commands/measuring/table.ts";
import { sumBy } from "../../../src/engine/numeric/index.ts";
import { percent } from "../problems.mjs";

/** @typedef {import("../../../src/api/testkit/tuning-problems/score.ts").Score} Score */

/**
 * What can go wrong in a problem, and in what percentage of the problems it may.
 *
 * @type {readonly { label: string, title: string, percentMax: number, isIn: (score: Score) => boolean }[]}
 */
const FAILURES = [
  {
    label: "OBJECTIVE MISSED",
    title: "end with an objective missed that the untuned run meets",
    percentMax: 0,
    isIn: ({ brokenObjectives }) => brokenObjectives.length > 0,
  },
  {
    label: "WORSE",
    title: "end over 10% worse than they began",
    percentMax: 2,
    isIn: ({ isWorse }) => isWorse,
  },
  {
    label: "short",
    title: "do not get three quarters of the possible gain",
    percentMax: 20,
    isIn: ({ hasGain }) => !hasGain,
  },
  {
    label: "NEGATIVE LATENCY",
    title: "report a negative latency",
    percentMax: 0,
    isIn: ({ hasNegativeLatency }) => hasNegativeLatency,
  },
  {
    label: "VIOLATION",
    title: "violate an invariant",
    percentMax: 0,
    isIn: ({ violation }) => violation !== undefined,
  },
];

/** @param {Score} score */
function lineOf(score) {
  const { seed, final, states, gain, possibleGain, lastOutcomes, brokenObjectives, violation } = score;
  const labels = FAILURES.filter(({ isIn }) => isIn(score)).map(({ label }) => label);
  const figures = [states.initial, states.final, states.best].map(({ figure }) => rounded(figure));
  const { good, bad } = lastOutcomes;
  const facts = [
    `ends at ${valuesText(final)}`,
    `${figures[0]} -> ${figures[1]} (best ${figures[2]})`,
    `gain ${percent(gain)}% of ${percent(possibleGain)}%`,
    ...(good + bad > 0
      ? [`${bad} of the last ${good + bad} bad (true share ${percent(states.final.badShare)}%)`]
      : []),
    ...brokenObjectives.map((id) => `misses ${id}`),
    `${score.winCount} of ${score.trialCount} trials won`,
    ...(violation === undefined ? [] : [violation]),
  ];
  return `${seed}: ${labels.join(", ") || "ok"}: ${facts.join(", ")} | ${score.description}`;
}

/** @param {Score} score */
function printTrials({ trials, changes }) {
  /** @type {(us: number | null) => string} */
  const seconds = (us) => (us === null ? "" : (us / 1_000_000).toFixed(1));
  console.log();
  printTable(
    trials.map(({ number, startedAtUs, endedAtUs, purpose, values, nodes, verdict, current, candidate }) => ({
      trial: number,
      "from, s": seconds(startedAtUs),
      "to, s": seconds(endedAtUs),
      purpose,
      values: valuesText(values),
      nodes: nodes.join(" "),
      verdict,
      current: current === null ? "" : rounded(current),
      candidate: candidate === null ? "" : rounded(candidate),
    })),
  );
  const agreed = changes.map(({ atS, values }) => `${valuesText(values)} by ${atS} s`);
  console.log(`\nAgreed: ${agreed.join("; ") || "no change"}\n`);
}

/** @type {import("./index.mjs").Row} */
export const generated = {
  id: "generated",
  title: "generated live tuning problems, two virtual minutes each",
  goal:
    "none ends with an objective missed that the untuned run meets, at most 2% end over 10% worse than they began, and at " +
    "least 80% get three quarters of the possible gain. No latency is negative, and all invariants hold.",
  passingShare: 1,
  jobs: [scoreProblem],
  async measure({ problemSeeds, edition, checksProblems, showsTrials, run }) {
    const pending = problemSeeds.map((seed) => run(scoreProblem, { seed, edition, checks: checksProblems }));
    /** @type {Score[]} */
    const scores = [];
    for (const next of pending) {
      const score = await next;
      scores.push(score);
      if (showsTrials || FAILURES.some(({ isIn }) => isIn(score))) console.log(lineOf(score));
      if (showsTrials) printTrials(score);
    }
    const totals = FAILURES.filter(({ label }) => checksProblems || label !== "VIOLATION").map(
      ({ title, percentMax, isIn }) => ({
        "problems that": title,
        [`of ${scores.length}`]: scores.filter(isIn).length,
        "at most": Math.floor((percentMax * scores.length) / 100),
      }),
    );
    console.log();
    printTable(totals);
    const [wins, trials] = [
      sumBy(scores, ({ winCount }) => winCount),
      sumBy(scores, ({ trialCount }) => trialCount),
    ];
    console.log(`\n${wins} of ${trials} trials won.`);
    return totals.map((total) => Number(total[`of ${scores.length}`]) <= total["at most"]);
  },
};
