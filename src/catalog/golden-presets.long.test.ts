// @module-tag gate
// The golden trace of each preset, exactly as the gallery opens it.
// `npm run generate -- golden` rewrites the files; commit a difference only if you know what caused it.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { goldenTrace } from "#testing/testkit/sim/golden-trace.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "#testing/testkit/sim/under-test.ts";
import { scenarioFolders } from "../../tools/generate/scenario-folders.mjs";
import { folderOf } from "./folders.ts";
import { SUMMARIES } from "./summaries.ts";

const PRESETS = SUMMARIES.filter(({ id, preset }) => preset !== undefined && SCENARIO_IDS.includes(id));

test.each(PRESETS)("golden trace of the preset of $id", async ({ id, preset }) => {
  const run = new Run(optionsFor(id, 42, preset));
  const trace = goldenTrace(run, "the gallery's preset", 6);
  expect(run.checks.firstViolation).toBeUndefined();
  await expect(trace).toMatchFileSnapshot(
    `../${scenarioFolders().get(folderOf(id))}/scenarios/${id}.preset.trace.txt`,
  );
});
