// A run that is resumed in a new worker equals a replay, in every scenario and with random faults.

import { expect, test } from "vitest";
import { pagesOf } from "#dashboard/state/navigation/index.ts";
import { listStored, stubStorage, visit } from "#testing/testkit/reloading-browser.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { drawFaults } from "#testing/testkit/sim/random-faults.ts";
import { DEFAULT_SCENARIO } from "./provided.ts";
import { SCENARIOS } from "./scenarios.ts";

async function compareWithReplay(scenario: string, seed: number, parameters, faultsUs: number) {
  stubStorage();
  const options = optionsFor(scenario, seed, parameters);
  const { inputs } = drawFaults(options, { faultsUs, healthyUs: 0, meanGapUs: faultsUs / 6 });
  const views = pagesOf({ scenario, features: options.scenario.features, parameters });
  const savedUs = Math.round(0.6 * faultsUs) + (seed % 100_000);
  const [first, later] = [savedUs, faultsUs].map((seekUs) => ({
    scenario,
    seed,
    parameters,
    inputs,
    seekUs,
  }));
  const saving = await visit(first, { views });
  const resumed = await visit(first, { views });
  expect(resumed.fromUs).toBe(savedUs);
  expect(views.filter((view) => resumed.view(view) === undefined)).toEqual([]);
  expect(resumed.readFacts(), "at the checkpoint").toEqual(saving.readFacts());
  const continued = await visit(later, { views });
  expect(continued.fromUs).toBe(savedUs);
  expect(continued.readFacts(), "after it").toEqual((await visit(later, { views, build: null })).readFacts());
}

test.each(SCENARIOS.map(({ id }) => id))("%s resumes as it replays", (id) =>
  compareWithReplay(id, 11, scenarioNamed(id).campaignParameters ?? {}, 1_500_000),
);

test.each(testSeeds([5]))("the landing run resumes as it replays, seed %i", (seed) =>
  compareWithReplay(DEFAULT_SCENARIO.id, seed, DEFAULT_SCENARIO.preset, 10_000_000),
);

test("a run with a console entry is resumed only from before it was given", async () => {
  stubStorage();
  const link = { scenario: "platform", seed: 2, inputs: [], seekUs: 500_000 };
  const tab = await visit(link);
  await tab.host.act({ kind: "console", target: "n1", text: "spawn(fn -> Process.sleep(300) end)" });
  await tab.send({ kind: "seek", us: 1_000_000 });
  expect((await listStored()).at(-1).place.nowUs).toBe(500_000);
  const later = { ...link, inputs: tab.view("timeline").inputs, seekUs: 1_000_000 };
  expect(later.inputs).toHaveLength(1);
  const resumed = await visit(later);
  expect(resumed.fromUs).toBe(500_000);
  expect(resumed.readFacts()).toEqual((await visit(later, { build: null })).readFacts());
});
