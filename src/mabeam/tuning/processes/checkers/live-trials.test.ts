import { expect, test } from "vitest";
import { STUDY } from "../../testkit/index.ts";
import { shouldHaveStopped } from "./live-trials.ts";

const LOOP = {
  studies: [{ ...STUDY, variables: [{ spec: { name: "size" } }] }],
  guardrails: [],
  interests: [
    { id: "cheap", goal: { key: "work", isMaximized: false } },
    { id: "busy", goal: { key: "work", isMaximized: true } },
  ],
};

const sampleAt = (mean) => ({ count: mean === undefined ? 0 : 8, mean: mean ?? 0, squares: 0 });

/** The first of three nodes runs the candidate, and is ten times as slow as the others. */
const slowTrial = (interest, work) => ({
  ...{ interest, leased: [0], changes: [{ variable: "size" }] },
  nodes: [1_000, 100, 100].map((ms, node) => ({
    node,
    before: { ms: sampleAt(100) },
    during: { ms: sampleAt(ms), work: sampleAt(work[node]) },
  })),
});

test.each([
  ["must stop if no interest has asked for it", undefined, [5, 10, 10], true],
  ["may go on if it lowers what its interest minimises", "cheap", [5, 10, 10], false],
  ["may go on if it raises what its interest maximises", "busy", [20, 10, 10], false],
  ["must stop if its interest gains nothing", "cheap", [10, 10, 10], true],
  ["must stop if its interest loses too", "busy", [5, 10, 10], true],
  ["must stop if its node has no measurement for the interest", "cheap", [undefined, 10, 10], true],
  ["must stop if the other nodes have no measurement for the interest", "busy", [5], true],
  ["may go on if only one other node has no measurement", "cheap", [7, 10], false],
])("a trial that is far slower %s", (_what, interest, work, expected) => {
  expect(shouldHaveStopped(slowTrial(interest, work), LOOP)).toBe(expected);
});
