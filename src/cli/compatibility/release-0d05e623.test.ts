/** Release 0d05e623 (0.5.0) froze edition 4. */

import { expect, it } from "vitest";
import { EDITIONS } from "../../platform/cluster/setup/editions.ts";

it("keeps edition 4 as edition 3 with eight other implementations", () => {
  expect(EDITIONS[4]).toEqual({
    ...EDITIONS[3],
    times: "exact",
    returns: "any_change",
    quantiles: "merged",
    loadChanges: "same_nodes",
    holdbacks: "severe_loss",
    outageTrials: "all_nodes",
    loadBursts: "expected",
    fencing: "durable",
  });
});
