/** Release 290687c3 (0.4.0) froze edition 3. */

import { expect, it } from "vitest";
import { EDITIONS } from "../../platform/cluster/setup/editions.ts";

it("keeps edition 3 as edition 2 with three other implementations", () => {
  expect(EDITIONS[3]).toEqual({
    ...EDITIONS[2],
    liveTuning: "guarded",
    votes: "by_interest",
    failedRequests: "share",
  });
});
