// The list of criteria as data. flags.long.test.ts runs them.

import { expect, test } from "vitest";
import { checkSeededBugs } from "#api/run-setup.ts";
import { FLAGS, LAST_STAGE } from "#mabeam/platform/index.ts";
import { CRITERIA } from "./criteria/all.ts";
import { CRITERION_BUGS } from "./criteria/bugs.ts";
import { isStandIn } from "./measure/tally.ts";
import { STAGE_TITLES } from "./phases.ts";

test("there are 30 criteria of the phases and 9 global metrics, each with an id of its own", () => {
  const counts = [1, 2, 3, 4, "global"].map((phase) => CRITERIA.filter((one) => one.phase === phase).length);
  expect(counts).toEqual([6, 13, 4, 7, 9]);
  expect(new Set(CRITERIA.map(({ id }) => id)).size).toBe(CRITERIA.length);
  const experiments = new Set(CRITERIA.map(({ experiment }) => experiment));
  expect(new Set([...experiments].map(({ id }) => id)).size).toBe(experiments.size);
  expect(STAGE_TITLES).toHaveLength(LAST_STAGE + 1);
});

test("the criteria depend on every flag, and on no other", () => {
  expect(new Set(CRITERIA.flatMap(({ flags }) => flags))).toEqual(new Set(FLAGS.map(({ id }) => id)));
});

test("every criterion has a seeded bug, except at most four that say what stands in for them", () => {
  const standIns = CRITERIA.filter(isStandIn);
  expect(standIns.length).toBeLessThanOrEqual(4);
  expect(CRITERIA.filter(({ standIn }) => standIn !== undefined)).toEqual(standIns);
  expect(CRITERIA.filter((one) => !isStandIn(one) && !one.defects?.length).map(({ id }) => id)).toEqual([]);
});

test("each seeded bug is named by a criterion, and an ordinary run takes it too", () => {
  const names = Object.keys(CRITERION_BUGS);
  expect(new Set(CRITERIA.flatMap(({ defects = [] }) => defects))).toEqual(new Set(names));
  expect(checkSeededBugs(names)).toEqual({ ok: true, value: names });
});
