// @module-tag slowest
// @module-tag slow
// One short seed of random faults in every scenario; `npm run test:full` runs a whole campaign.

import { expect, it } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "#testing/testkit/sim/under-test.ts";

const PHASES = { faultsUs: 3_000_000, healthyUs: 3_000_000, meanGapUs: 250_000 };

it.each(SCENARIO_IDS)("%s keeps its invariants under random faults", (id) => {
  expect(runSeed({ ...optionsFor(id, 1), defects: [], ...PHASES }).violation).toBeUndefined();
});
