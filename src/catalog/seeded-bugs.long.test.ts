// Every seeded bug is found by the checker that is there for it, among random faults.

import { expect, test } from "vitest";
import { runThatFinds } from "../dev/testkit/sim/bug-seeds.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

test.each(SEEDED_BUGS)(
  "$id is found by $checker in $scenario",
  ({ id, checker }) => {
    expect(runThatFinds(id).outcome.violation).toMatchObject({ checker, text: expect.stringMatching(/\S/) });
  },
  600_000,
);
