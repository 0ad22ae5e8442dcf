// Generated problems in which two or three interests conflict.
import { rounded } from "#api/testkit/tuning-problems/draws.ts";
import { scoreInterestProblem } from "#api/testkit/tuning-problems/score-interests.ts";
import { valuesText } from "#api/testkit/tuning-problems/settings.ts";
import { OBJECTIVE_MISSED, reportProblems, VIOLATION } from "../problem-report.mjs";

/** @typedef {import("#api/testkit/tuning-problems/score-interests.ts").InterestScore} Score */

/** @type {readonly import("../problem-report.mjs").Failure<Score>[]} */
const FAILURES = [
  OBJECTIVE_MISSED,
  {
    label: "LIMIT BROKEN",
    title: "end past a limit that can be met together with those that they keep",
    percentMax: 0,
    isIn: ({ brokenLimits }) => brokenLimits.length > 0,
  },
  {
    label: "DOMINATED",
    title: "have tried values that are over 10% better for everyone",
    percentMax: 0,
    isIn: ({ betterForAll }) => betterForAll !== undefined,
  },
  {
    label: "BACK AND FORTH",
    title: "go back and forth under the same conditions",
    percentMax: 0,
    isIn: ({ goesBackAndForth }) => goesBackAndForth,
  },
  {
    label: "SACRIFICED",
    title: "declare no interests, and end with an objective over 10% worse",
    percentMax: 0,
    isIn: ({ sacrificed }) => sacrificed.length > 0,
  },
  VIOLATION,
];

/** @param {Score} score */
function factsOf({ figures, brokenLimits, betterForAll, votes }) {
  return [
    ...figures.map(({ name, initial, final }) => `${name} ${rounded(initial)} -> ${rounded(final)}`),
    ...brokenLimits.map((name) => `${name} is past its limit`),
    ...(betterForAll === undefined ? [] : [`${valuesText(betterForAll)} is better for all`]),
    `${votes.filter(({ outcome }) => outcome === "accepted").length} of ${votes.length} proposed values accepted`,
  ];
}

/** @type {import("./index.mjs").Row} */
export const generatedInterests = {
  id: "generated-interests",
  title: "generated problems with two and three interests, two virtual minutes each",
  goal:
    "each result respects all limits that can be met together, and no tried value is clearly better for everyone. No objective " +
    "is broken or sacrificed, no team goes back and forth, and all invariants hold.",
  passingShare: 1,
  jobs: [scoreInterestProblem],
  measure: async (bench) => (await reportProblems(bench, scoreInterestProblem, FAILURES, factsOf)).passes,
};
