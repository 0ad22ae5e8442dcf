import { expect, test } from "vitest";
import { caseOf, firstVerdict, STUDY } from "../testkit/index.ts";
import { judgeReturn, judgeWide } from "./rescue.ts";
import { judgeTrial } from "./trial.ts";

test.each([
  ["wins if the other nodes recover under the same load", 80, "better"],
  ["does not win by the end of a spike", 20, "worse"],
])("a return that is slower on its own nodes %s", (_what, offered, verdict) => {
  const course = () => [130, 100].map((ms) => ({ ms, offered, ended: offered }));
  const judgeAt = (rounds) => judgeReturn(caseOf(400, rounds, course), STUDY, { patienceUs: 0 });
  expect(firstVerdict(judgeAt).verdict).toBe(verdict);
});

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

test.each([
  ["search", (given) => judgeTrial(given, true)],
  ["return", (given) => judgeReturn(given, STUDY, { patienceUs: 8_000_000 })],
])("a slower candidate of a %s repairs a miss that is too small to show in a few rounds", (_what, judge) => {
  const levels = (bads) => bads.map((bad) => ({ ms: 100, bad }));
  const course = (at) => [130, levels([0, 1, 2].map((node) => (at + node) % 2))];
  const judgeAt = (rounds) => judge(caseOf(levels([0, 0, 1, 1, 1]), rounds, course));
  expect(firstVerdict(judgeAt)).toMatchObject({ verdict: "better", finding: { kind: "slo" } });
});

test("a miss that fades on the other nodes too is no repair", () => {
  const course = (at) => [300, { ms: 100, bad: at <= 3 ? 1 : 0 }];
  const judgeAt = (rounds) => judgeTrial(caseOf({ ms: 100, bad: 3 }, rounds, course), true);
  expect(firstVerdict(judgeAt).verdict).toBe("harmful");
});

test.each([
  [true, "harmless", "last_good"],
  [false, "no_gain", undefined],
])("an old change is undone in an outage that a few nodes cannot end: %s", (needsNoProof, verdict, kind) => {
  const down = { ms: 400, bad: 40 };
  const found = firstVerdict((rounds) =>
    judgeReturn(
      caseOf(down, rounds, () => [down, down]),
      STUDY,
      { patienceUs: 0, needsNoProof },
    ),
  );
  expect([found.verdict, found.finding?.kind]).toEqual([verdict, kind]);
});
