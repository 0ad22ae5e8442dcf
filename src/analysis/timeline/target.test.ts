import { expect, it } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { goTowards, isReached } from "./target.ts";

it("a seek to a whole second has that second's sample, wherever its slices end", () => {
  const target = { kind: "time", us: 1_000_000 } as const;
  const inputs = ["n1", "n2"].map((node) => ({
    atUs: target.us,
    action: { kind: "crash_node", target: node },
  }));
  const sampledAt = (sliceEvents: number) => {
    const run = openRun("learning-cluster", 1, { inputs });
    while (!isReached(target, run)) goTowards(target, run, sliceEvents);
    return run.samples.at(-1)?.atUs;
  };
  expect([sampledAt(1), sampledAt(1e9)]).toEqual([target.us, target.us]);
});
