// @module-tag slowest
// A run that is resumed in a new worker equals a replay, in every scenario and with random faults.

import { expect, test } from "vitest";
import { SEQUENCE_EVENTS_MAX } from "#analysis/run/trace-tails.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { pagesOf } from "#dashboard/state/navigation/index.ts";
import { listStored, stubStorage, visit } from "#testing/testkit/reloading-browser.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { drawFaults } from "#testing/testkit/sim/random-faults.ts";
import { ALL_ACTIONS } from "./actions.ts";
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

async function comparePlayingWithReplay(link, views) {
  stubStorage();
  const playing = await visit({ ...link, seekUs: 0, playing: true }, { msPerReading: 5 });
  while (playing.run().nowUs < link.seekUs) await playing.pass(500);
  while ((await listStored()).length === 0) await playing.pass(500);
  const { place, isPause } = (await listStored()).at(-1);
  expect(isPause).toBe(false);
  // A checkpoint may lie within an instant, which a link cannot name.
  const reloaded = { ...link, seekUs: place.nowUs + 1 };
  const [resumed, replayed] = [
    await visit(reloaded, { views }),
    await visit(reloaded, { views, build: null }),
  ];
  expect(resumed.fromUs).toBe(place.nowUs);
  expect(resumed.readFacts()).toEqual(replayed.readFacts());
  for (const request of [
    { view: "events", params: { tab: "trace", limit: 1_000 } },
    { view: "events", params: { tab: "trace", limit: 1_000, node: "n2" } },
    { view: "sequence", params: {} },
    { view: "sequence", params: { page: 1_000, mode: "processes" } },
  ]) {
    for (const tab of [resumed, replayed]) {
      expect(await tab.host.mount(request)).toMatchObject({ ok: true });
      await tab.pass(10_000);
    }
    expect(resumed.view(request.view), JSON.stringify(request)).toEqual(replayed.view(request.view));
  }
  return replayed;
}

test("the landing run, saved while it played, has the pages, raw trace and sequence diagram of a replay", async () => {
  const { id: scenario, preset: parameters } = DEFAULT_SCENARIO;
  const inputs = scriptOf("at 6.5 s: cut n1-n2 for 300 ms", ALL_ACTIONS.specs);
  const views = pagesOf({ scenario, features: scenarioNamed(scenario, parameters).features, parameters });
  const replayed = await comparePlayingWithReplay(
    { scenario, seed: 5, parameters, inputs, seekUs: 8e6 },
    views,
  );
  expect(replayed.view("sequence").events).toBe(SEQUENCE_EVENTS_MAX);
});

test.each(["registers", "supervision-basics", "straggler"])(
  "%s, saved while it played, resumes as it replays",
  async (id) => {
    const parameters = scenarioNamed(id).campaignParameters ?? {};
    const options = optionsFor(id, 11, parameters);
    const { inputs } = drawFaults(options, { faultsUs: 2e6, healthyUs: 0, meanGapUs: 3e5 });
    const views = pagesOf({ scenario: id, features: options.scenario.features, parameters });
    await comparePlayingWithReplay({ scenario: id, seed: 11, parameters, inputs, seekUs: 2e6 }, views);
  },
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
