// Every seeded bug is found by the checker that is there for it, among random faults.

import { expect, test } from "vitest";
import { runSeed } from "../analysis/campaign/seed-run.ts";
import { runThatFinds } from "../dev/testkit/sim/bug-seeds.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

test.each(SEEDED_BUGS)(
  "$id is found by $checker in $scenario",
  ({ id, checker, plan, parameters }) => {
    const { options, outcome } = runThatFinds(id);
    expect(outcome.violation).toMatchObject({ checker, text: expect.stringMatching(/\S/) });
    if (plan === undefined && parameters === undefined) return;
    // No other campaign has this setup, so it is shown here to be harmless without the bug.
    expect(runSeed({ ...options, defects: [] }).violation).toBeUndefined();
  },
  600_000,
);
