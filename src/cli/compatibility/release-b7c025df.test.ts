/** Release b7c025df (0.6.0) froze edition 5. */

import { expect, it } from "vitest";
import { EDITIONS } from "../../platform/cluster/setup/editions.ts";

it("keeps edition 5 as edition 4 with four other implementations", () => {
  expect(EDITIONS[5]).toEqual({
    ...EDITIONS[4],
    rescueWaves: "next_variable",
    behaviours: "replicated",
    surgeEndInFigures: "pattern",
    votingScripts: "honest",
  });
});
