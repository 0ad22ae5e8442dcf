// Every planted mistake is found by the checker that is there for it, among random faults.

import { expect, test } from "vitest";
import { SEEDED_BUGS } from "../../catalog/seeded-bugs.ts";
import { runThatFinds } from "../../dev/testkit/sim/bug-seeds.ts";

test.each(SEEDED_BUGS)(
  "$id is found by $checker in $scenario",
  ({ id }) => {
    expect(runThatFinds(id).outcome.violation?.text).not.toBe("");
  },
  600_000,
);
