// @module-tag slow
// The page receives only the inspections that were made, and the true cause only after an answer.

import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { incidentOf } from "./incident-extension.ts";

const SEED = 7;
const CALLED_US = 38_000_000;

function at(us: number) {
  const run = openRun("on-call", SEED, { checks: false });
  run.advance(us, Number.POSITIVE_INFINITY);
  return run;
}

test("nothing is told before the call, and nothing but the looks before the answer", () => {
  const asked = { looks: "calls,n5.mail", answer: "" };
  expect(incidentOf(at(CALLED_US - 1), asked)).toMatchObject({ call: null, findings: [], verdict: null });
  const run = at(CALLED_US);
  expect(incidentOf(run, {})).toBeNull();
  const open = incidentOf(run, asked);
  expect(open?.call?.atUs).toBe(CALLED_US);
  expect(open?.findings.map(({ look }) => look)).toEqual(["calls", "n5.mail"]);
  expect(open?.verdict).toBeNull();
  expect(JSON.stringify(incidentOf(run, { looks: "" }))).not.toMatch(/suspend|truth/);
});

test("after the answer it is told what it was, and what the answer is worth", () => {
  const answered = { looks: "calls,n5.mail,n5.work", answer: "n5.suspend_process", lostS: 10 };
  const verdict = incidentOf(at(CALLED_US), answered)?.verdict;
  expect(verdict).toMatchObject({ truth: "n5.suspend_process", isRight: true, others: [], points: 60 });
  expect(verdict?.struckUs).toBeLessThan(verdict?.firstLostUs ?? 0);
});

test("a run without an incident has none", () => {
  expect(incidentOf(openRun("supervision-basics", 1), { looks: "" })).toBeNull();
});
