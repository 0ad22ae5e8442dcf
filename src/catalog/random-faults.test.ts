// One short seed of random faults in every scenario, in its newest edition. The long suite runs campaigns in every edition.

import { expect, it } from "vitest";
import { runSeed } from "../analysis/campaign/seed-run.ts";
import { optionsFor, scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "../dev/testkit/sim/under-test.ts";
import { editionIn, NEWEST_EDITION } from "../engine/world/edition.ts";

const PHASES = { faultsUs: 3_000_000, healthyUs: 3_000_000, meanGapUs: 250_000 };

it.each(SCENARIO_IDS)("%s keeps its invariants under random faults", (id) => {
  const { parameters, campaignParameters } = scenarioNamed(id);
  const given = { ...campaignParameters, ...(editionIn(parameters, {}) && { edition: NEWEST_EDITION }) };
  expect(runSeed({ ...optionsFor(id, 1, given), defects: [], ...PHASES }).violation).toBeUndefined();
});
