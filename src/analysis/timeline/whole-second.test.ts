// A moment on a whole second has that second's sample, however it was reached.

import { expect, test } from "vitest";
import { openRun } from "../../dev/testkit/sim/open-run.ts";
import { momentOf } from "./checkpoint.ts";
import { goTowards } from "./target.ts";

test("a replay to the moment at which a branch was left has all its samples", () => {
  // The input makes sure that something happens exactly on the second.
  const inputs = [{ atUs: 2_000_000, action: { kind: "slow_node", target: "n1", factor: 2 } }] as const;
  const [played, replayed] = [0, 1].map(() => openRun("consensus-five", 1, { inputs }));
  played.advance(2_000_000, Infinity);
  goTowards({ kind: "moment", moment: momentOf(played) }, replayed, Infinity);
  expect(replayed.samples.map(({ atUs }) => atUs)).toEqual([0, 1_000_000, 2_000_000]);
  expect(replayed.samples).toEqual(played.samples);
});
