// Which inputs replace the scenario's description in the headline.

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createRunView } from "./run-view.ts";

test("a scripted command leaves the description, and the user's own is confirmed without naming the leader", () => {
  const run = openRun("weighted-voting", 1);
  const outcomeAt = (us: number) => {
    run.advance(us, Number.POSITIVE_INFINITY);
    return createRunView().render(run, {}, {}).outcome;
  };
  expect(outcomeAt(3_700_000)).toBeNull();
  expect(run.notes).toHaveLength(2);
  giveInput(run.world, run.notes[0].record.action);
  expect(outcomeAt(3_800_000).text).toBe("Done: add an agent.");
});
