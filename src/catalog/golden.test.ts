// @module-tag slowest
// The golden trace of each scenario.
// `npm run generate -- golden` rewrites the files; commit a difference only if you know what caused it.

import { expect, test } from "vitest";
import { goldenTrace } from "#testing/testkit/sim/golden-trace.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "#testing/testkit/sim/under-test.ts";
import { scenarioFolders } from "../../tools/generate/scenario-folders.mjs";
import { folderOf } from "./folders.ts";

test.each(SCENARIO_IDS)("golden trace of %s, seed 42", async (id) => {
  await expect(goldenTrace(openRun(id, 42), "campaign parameters", 8)).toMatchFileSnapshot(
    `../${scenarioFolders().get(folderOf(id))}/scenarios/${id}.trace.txt`,
  );
});
