// Generated live tuning problems, each a user's feature whose best values are known.
import { rounded } from "#api/testkit/tuning-problems/draws.ts";
import { scoreProblem } from "#api/testkit/tuning-problems/score.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { OBJECTIVE_MISSED, reportProblems, VIOLATION } from "../problem-report.mjs";
import { percent } from "../problems.mjs";

/** @typedef {import("#api/testkit/tuning-problems/score.ts").Score} Score */

/** @type {readonly import("../problem-report.mjs").Failure<Score>[]} */
const FAILURES = [
  OBJECTIVE_MISSED,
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
  VIOLATION,
];

/** @param {Score} score */
function factsOf({ states, gain, possibleGain, lastOutcomes: { good, bad }, winCount, trialCount }) {
  const figures = [states.initial, states.final, states.best].map(({ figure }) => rounded(figure));
  return [
    `${figures[0]} -> ${figures[1]} (best ${figures[2]})`,
    `gain ${percent(gain)}% of ${percent(possibleGain)}%`,
    ...(good + bad > 0
      ? [`${bad} of the last ${good + bad} bad (true share ${percent(states.final.badShare)}%)`]
      : []),
    `${winCount} of ${trialCount} trials won`,
  ];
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
  async measure(bench) {
    const { scores, passes } = await reportProblems(bench, scoreProblem, FAILURES, factsOf);
    const [wins, trials] = [
      sumBy(scores, ({ winCount }) => winCount),
      sumBy(scores, ({ trialCount }) => trialCount),
    ];
    console.log(`\n${wins} of ${trials} trials won.`);
    return passes;
  },
};
