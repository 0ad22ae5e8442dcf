import { expect, test } from "vitest";
import { caseOf, firstVerdict, STUDY } from "../testkit/index.ts";
import { judgeWide } from "./rescue.ts";
import { judgeTrial } from "./trial.ts";

test("a slower candidate that meets the missed SLO gets the windows to prove its repair", () => {
  const missing = [1, 1, 1].map((bad) => ({ ms: 100, bad }));
  const judgeAt = (rounds) =>
    judgeWide(
      caseOf({ ms: 100, bad: 2 }, rounds, () => [150, missing]),
      STUDY,
      false,
    );
  const { verdict, rounds } = firstVerdict(judgeAt);
  expect([verdict, rounds > 4]).toEqual(["better", true]);
});

test("a slower candidate repairs a miss that is too small to show in a few rounds", () => {
  const levels = (bads) => bads.map((bad) => ({ ms: 100, bad }));
  const course = (at) => [130, levels([0, 1, 2].map((node) => (at + node) % 2))];
  const judgeAt = (rounds) => judgeTrial(caseOf(levels([0, 0, 1, 1, 1]), rounds, course), true);
  expect(firstVerdict(judgeAt)).toMatchObject({ verdict: "better", finding: { kind: "slo" } });
});

test("a miss that fades on the other nodes too is no repair", () => {
  const course = (at) => [300, { ms: 100, bad: at <= 3 ? 1 : 0 }];
  const judgeAt = (rounds) => judgeTrial(caseOf({ ms: 100, bad: 3 }, rounds, course), true);
  expect(firstVerdict(judgeAt).verdict).toBe("harmful");
});
