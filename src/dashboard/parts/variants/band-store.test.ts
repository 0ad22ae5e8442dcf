// @module-tag slow
// The band of a user's service, whose working values are known, through the host that a worker runs.

import { readFileSync } from "node:fs";
import { afterEach, expect, test } from "vitest";
import { readLossSeconds } from "#analysis/cluster/losses.ts";
import { readBand } from "#analysis/variants/band.ts";
import type { RunSpec } from "#analysis/variants/variation.ts";
import { readResource } from "#api/node/resources.ts";
import { installScenario } from "#api/user-code/install.ts";
import { loadCode } from "#api/user-code/load.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import { CompareHost } from "#worker/compare-host.ts";
import { openSpec } from "#worker/open-spec.ts";
import { BandRunner } from "./band-store.ts";

/** A job is good if the size is from `load` to `load` + 2, or in the mode "safe", which costs more than is allowed. */
const SERVICE = `
  import { defineFeature, defineServer, noreply, started } from "mabeam-live";
  import { definePlatform, recordMetric, recordOutcome } from "mabeam-live/platform";
  const server = defineServer("work", {
    init(ctx) { ctx.sendAfter(50_000, ctx.self, "work"); return started({ size: 4, load: 3, mode: "plain" }); },
    handleInfo(ctx, message, state) {
      if (message !== "work") return noreply(state);
      ctx.sendAfter(50_000, ctx.self, "work");
      const { size, load, mode } = state;
      const isGood = mode === "safe" || (mode === "plain" && size >= load && size <= load + 2);
      recordOutcome(ctx, "good", isGood || ctx.drawBetween("luck", 1, 100) > 40 + 4 * Math.abs(size - load));
      recordMetric(ctx, "app.cost", (mode === "safe" ? 100 : 10) + ctx.drawBetween("noise", 0, 2));
      return noreply(state);
    },
  });
  const judged = { objective: { metric: "app.cost" }, constraints: [{ metric: "app.cost", atMost: 50 }] };
  export default definePlatform({ features: [defineFeature({
    id: "app",
    services: [{ server, onConfig: (_, all) => ({ size: all["app.size"], load: all["app.load"], mode: all["app.mode"] }) }],
    settings: {
      "app.size": { title: "Size", initial: 4, min: 1, max: 32, isWhole: true },
      "app.load": { title: "Load", initial: 3, min: 1, max: 30, isWhole: true },
      "app.mode": { title: "Mode", initial: "plain", choices: ["plain", "safe", "broken"] },
    },
    metrics: { "app.cost": { kind: "histogram", title: "Cost" } },
    objectives: { good: { title: "Good jobs", target: 0.9 } },
    variables: ["size", "mode"].map((name) => ({ name, setting: "app." + name, ...judged })),
  })] });`;

const loadResource = async (name: string) => readResource(name);
const configure = (atS: number, path: string, value: number) => ({
  atUs: atS * 1_000_000,
  action: { kind: "set_config", target: "network", path, value },
});

function open(text = SERVICE, parameters = { nodes: 1, agentsPerNode: 1, taskEveryMs: 2_000 }) {
  const { id } = installScenario(loadCode({ fileName: "service.ts", text }));
  const calls = { made: 0, open: 0, opened: 0 };
  const runner = new BandRunner({
    workers: 2,
    loadRecording: async () => undefined,
    async loadClient() {
      const countingLoad = (name: string) => {
        calls.opened++;
        return loadResource(name);
      };
      const host = new CompareHost({ clock: () => 0, loadResource: countingLoad });
      const counted = (call) => {
        calls.made++;
        calls.open++;
        return call.finally(() => calls.open--);
      };
      return {
        readBandSubject: (run) => counted(host.readBandSubject(run)),
        advanceVariant: (request) => counted(host.advanceVariant(request)),
        end() {},
      };
    },
  });
  const read = () => {
    const { question, records } = runner.store.getState();
    return readBand(question, records);
  };
  const settle = async () => {
    do await new Promise((resolve) => setTimeout(resolve));
    while (calls.open > 0);
    expect(runner.store.getState().problem).toBeNull();
    return read();
  };
  const ask = (run: RunSpec, nowS: number, more = {}) =>
    runner.ask({ run, nowS, variable: "size", chosen: null, isPlaying: false, ...more });
  const specWith = (...inputs): RunSpec => ({ scenario: id, seed: 1, parameters, inputs });
  return { runner, calls, read, settle, ask, specWith };
}

const workingAt = (band, atS: number) => {
  const period = band.periods.findIndex(({ toS }) => atS <= toS);
  return band.rows.filter(({ works }) => works[period]).map(({ value }) => value);
};

async function lostBy(spec: RunSpec, untilS: number): Promise<number> {
  const parameters = { ...spec.parameters, tuning: "off" };
  const run = (await openSpec({ ...spec, parameters }, loadResource)).value;
  run.advance(untilS * 1_000_000, Number.POSITIVE_INFINITY);
  return sumBy(readLossSeconds(run), ({ lost }) => lost);
}

afterEach(() => provideScenario(undefined));

test("it finds the band's edges, follows a fault and a rewind, and its totals are those of ordinary runs", async () => {
  const { calls, read, settle, ask, specWith } = open();
  ask(specWith(), 10);
  const calm = await settle();
  expect(calm).toMatchObject({ variables: ["size", "mode"], unit: "events", isComplete: true, rule: null });
  expect(workingAt(calm, 10)).toEqual([3, 4, 5]);
  expect(calm.rows.map(({ value }) => value)).toEqual([1, 2, 3, 4, 5, 6, 8, 16, 32]);
  expect(calm.best).toMatchObject({ value: 4, lost: 0 });

  // No power of two works under this load. The worlds are kept, because the input is still to come.
  const surge = specWith(configure(10.5, "app.load", 11));
  ask(surge, 10);
  const opened = calls.opened;
  ask(surge, 11, { isPlaying: true });
  await settle();
  ask(surge, 25, { chosen: 7 });
  expect(read().chosen.lost).toBeNull();
  const both = await settle();
  expect([workingAt(both, 10), workingAt(both, 25)]).toEqual([
    [3, 4, 5],
    [11, 12, 13],
  ]);
  expect(calls.opened - opened).toBeLessThan(both.rows.length);
  expect([11, 12, 13]).toContain(both.best.value);
  const fixedAt = (size: number) => specWith(configure(1, "app.size", size), ...surge.inputs);
  expect(both.best.lost).toBe(await lostBy(fixedAt(both.best.value), 25));
  expect(both.chosen.lost).toBe(await lostBy(fixedAt(7), 25));
  expect(both.untuned.lost).toBe(await lostBy(surge, 25));
  expect(both.best.lost).toBeLessThan(both.untuned.lost);

  // A seek back cuts the totals. Another input there clears what came after it.
  ask(surge, 8);
  expect(await settle()).toMatchObject({ untilS: 8, untuned: { lost: 0 }, best: { value: 4 } });
  const other = specWith(configure(8.5, "app.load", 1));
  ask(other, 15);
  expect(read().untuned).toMatchObject({ lost: null, seconds: { length: 8 } });
  expect(read().rows.flatMap(({ works }) => works.at(-1) ?? [])).toEqual([]);
  const branched = await settle();
  expect(workingAt(branched, 15)).toEqual([1, 2, 3]);
  expect(branched.untuned.lost).toBe(await lostBy(other, 15));
}, 120_000);

test("each choice is tried, and one that breaks a constraint neither works nor is the best", async () => {
  const { settle, ask, specWith } = open();
  ask(specWith(configure(10, "app.load", 20)), 15, { variable: "mode", chosen: "safe" });
  const band = await settle();
  expect(band.rows.map(({ value }) => value)).toEqual(["plain", "safe", "broken"]);
  expect([workingAt(band, 10), workingAt(band, 15)]).toEqual([["plain"], []]);
  expect(band.chosen).toMatchObject({ lost: 0, breaksConstraint: true });
  expect(band.chosen.goals.at(-1)).toMatchObject({ limit: 50, wasBreached: true });
  expect(band.best.value).toBe("plain");
}, 120_000);

test("a training variable gets no rows, a closed page no work, and a playing run no gaps in its totals", async () => {
  const { runner, calls, read, settle, ask, specWith } = open();
  const run = specWith();
  ask(run, 4, { variable: "learning_rate" });
  expect(await settle()).toMatchObject({ rows: [], domain: null, best: null, untuned: { lost: 0 } });
  const made = calls.made;
  ask(run, 4);
  runner.pause();
  expect((await settle()).isComplete).toBe(false);
  // Each of the two workers only finishes the request that it had.
  expect(calls.made).toBe(made + 2);

  ask(run, 4, { isPlaying: true });
  await settle();
  const seen = new Set();
  runner.store.subscribe(() =>
    seen.add(JSON.stringify([read().untilS, read().best.lost, read().isComplete])),
  );
  ask(run, 5, { isPlaying: true });
  await settle();
  expect([...seen]).toEqual(["[4,0,true]", "[5,0,true]"]);
}, 120_000);

test("while the fixed values are behind a playing run, the run without tuning counts up to the present", async () => {
  const { runner, read, settle, ask, specWith } = open();
  const surge = specWith(configure(3.5, "app.load", 20));
  const seen = [];
  runner.store.subscribe(({ question }) => question && seen.push(read()));
  ask(surge, 4, { isPlaying: true });
  ask(surge, 14, { isPlaying: true });
  const { untuned, best } = await settle();
  const early = seen.find((band) => band.untuned.lost !== null);
  expect(early).toMatchObject({ untilS: 14, untuned: { lost: untuned.lost }, best: null, isComplete: false });
  // The round that ends at 4 s knows nothing of the surge, so its verdict is never given.
  expect(new Set(seen.flatMap(({ best, untilS }) => (best ? untilS : [])))).toEqual(new Set([14]));
  expect(best.lost).toBeLessThan(untuned.lost);
}, 120_000);

test("a playing run's best value is named before the band's edges, and stays while the surge goes on", async () => {
  const { runner, read, settle, ask, specWith } = open();
  const surge = specWith(configure(1.5, "app.load", 15));
  const seen = [];
  runner.store.subscribe(({ question }) => question && seen.push(read()));
  ask(surge, 8, { isPlaying: true });
  await new Promise((resolve) => runner.store.subscribe(({ question }) => question && resolve(null)));
  ask(surge, 14, { isPlaying: true });
  await settle();
  const named = seen.slice(seen.findIndex(({ best }) => best !== null));
  expect(named[0]).toMatchObject({ untilS: 8, best: { value: 16 }, isSearched: false });
  expect(named.filter(({ best }) => best === null)).toEqual([]);
}, 120_000);

test.each([
  ["the same run", {}, true],
  ["a run with a later input", { inputs: [configure(3.5, "app.load", 9)] }, true],
  ["a run with an earlier input", { inputs: [configure(1.5, "app.load", 9)] }, false],
  ["another seed", { seed: 2 }, false],
])(
  "the band stays during a seek only if it is true of the open run: %s",
  async (_title, change, stays) => {
    const { runner, settle, ask, specWith } = open();
    ask(specWith(), 2, { variable: null });
    await settle();
    runner.pause({ ...specWith(), ...change });
    expect(runner.store.getState().question !== null).toBe(stays);
  },
  120_000,
);

const EXAMPLE = readFileSync("examples/request-service.ts", "utf8");
const withTeam = (variable: string, text = EXAMPLE): string =>
  text.replace(
    /variables: \[[\s\S]*(?=export default)/,
    `variables: [{ name: "${variable}", setting: "app.workers" }],
    agents: { idle: { count: 1, state: 0, onMessage: () => 0 } } });\n`,
  );

test("a user's own team is compared with the service as the built-in tuner tunes it, also after an input", async () => {
  const surge = configure(2.2, "app.traffic", 5);
  const tuned = (await openSpec(open(EXAMPLE, { nodes: 3 }).specWith(surge), loadResource)).value;
  tuned.advance(8_000_000, Number.POSITIVE_INFINITY);
  const { settle, ask, specWith } = open(withTeam("workers"), { nodes: 3 });
  ask(specWith(), 2, { variable: null });
  await settle();
  ask(specWith(surge), 8, { variable: null });
  const { builtIn, untuned, variables } = await settle();
  expect(variables).toEqual(["workers"]);
  expect(builtIn.seconds).toMatchObject(readLossSeconds(tuned).map(({ sent, lost }) => ({ sent, lost })));
  expect(builtIn.lost).toBeLessThan(untuned.lost);
}, 120_000);

test.each([
  ["a variable with a name of the training", withTeam("batch_size")],
  [
    "a service that asks for the team",
    withTeam("workers")
      .replace("import { definePlatform,", "import { listAgents, definePlatform,")
      .replace('recordMetric(ctx, "app.sent");', '$& listAgents(ctx, "idle");'),
  ],
])("a team with %s is still compared with no tuning", { timeout: 120_000 }, async (_title, text) => {
  const { settle, ask, specWith } = open(text, { nodes: 3 });
  ask(specWith(), 3, { variable: null });
  expect(await settle()).toMatchObject({ untuned: { lost: 0 }, builtIn: null, problem: null });
});
