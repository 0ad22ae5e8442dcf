// @module-tag slow
// The path has each version with its cause, and the evidence follows the selected decision.

import { expect, test } from "vitest";
import { installConsole } from "#beam/world/console.ts";
import { loadPlatformConsole } from "#elixir/platform/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";
import { createTuningView } from "./tuning-view.ts";

test("a forced value and its rollback each have their cause and their evidence", async () => {
  const tuned = await openTuned([workFeature()], {
    faults: "at 3 s: force size = 90",
    parameters: { nodes: 3 },
  });
  const read = (params = {}) => createTuningView().render(tuned.run, { playing: false }, params).data;
  tuned.at(9);
  const { variable, path, evidence } = read();
  expect(variable.name).toBe("size");
  expect(path.map(({ cause, value }) => [cause, value])).toEqual([
    ["start", 20],
    ["forced", 90],
    ["rollback", 20],
  ]);
  expect(path[1].atS).toBeCloseTo(3, 0);
  expect(evidence).toMatchObject({ isUsersRequest: true, status: { isTrouble: true } });
  expect(read({ decision: "2" }).evidence).toMatchObject({
    step: "2",
    search: { candidate: { place: [90] } },
  });
  expect(read({ variable: "no such variable", decision: "x" }).variable.name).toBe("size");
  expect(read({ variable: "momentum" })).toMatchObject({
    variable: { name: "momentum" },
    path: [{ cause: "start" }],
  });
});

test.each([
  ["generate 200 inference requests per second", 2],
  ["crash n3", 2],
  ["slow n3 by 2", 2],
  ["slow every machine by 2", 2],
  ["freeze momentum", null],
  ["propose momentum = 0.5", null],
])("after “%s”, the conditions last changed at %s", (action, changedS) => {
  const { run } = playFeatures({ ...SMALL_SERVICE, with: "serving" }, `at 2 s: ${action}`);
  run.advance(2_500_000, Number.POSITIVE_INFINITY);
  expect(createTuningView().render(run, { playing: false }, {}).data.changedS).toBe(changedS);
});

test("a freeze is remembered after its release, and a variable of the training does not count", async () => {
  const tuned = await openTuned([workFeature()], {
    faults: "at 0.5 s: freeze momentum\nat 2 s: freeze size\nat 3 s: release size",
    parameters: { nodes: 3 },
  });
  const read = (variable = "size") =>
    createTuningView().render(tuned.run, { playing: false }, { variable }).data;
  tuned.at(1);
  expect(read().intervention).toBeNull();
  tuned.at(4);
  expect(read()).toMatchObject({
    isFrozen: false,
    intervention: { kind: "freeze", variable: { name: "size" } },
  });
});

test.each([
  ["force size = 10", { kind: "force", value: 10 }],
  ["configure work.size = 10", { kind: "set_config", value: 10 }],
  ["propose size = 10", { kind: "propose", value: 10 }],
  ["propose size = 95", { kind: "propose", value: 95 }],
  ["force size = 10\nat 5 s: roll back size", { kind: "rollback" }],
  ["configure work.load = 2", null],
])("the run is the user's after “%s”", async (action, expected) => {
  const tuned = await openTuned([workFeature()], { faults: `at 2 s: ${action}`, parameters: { nodes: 3 } });
  tuned.at(9);
  const { intervention } = createTuningView().render(tuned.run, { playing: false }, {}).data;
  expect(intervention).toEqual(expected && expect.objectContaining({ ...expected, by: "user" }));
});

test.each([
  ["GenServer.call(server, {:update, [:work, :size], 10})", { kind: "set_config", value: 10 }],
  ['Process.sleep(900); GenServer.call(server, {:put, "work.size", 10})', { kind: "set_config", value: 10 }],
  ["MABEAM.Coordination.propose_variable_change(:size, 10)", { kind: "propose", value: 10 }],
  ["GenServer.call(server, {:update, [:work, :size], -1})", null],
  ["GenServer.call(server, {:update, [:work, :load], 2})", null],
  ["MABEAM.Coordination.get_variable(:size)", null],
])(
  "the console entry “%s” is left out of the compared runs if it changes the variable",
  async (text, expected) => {
    installConsole(await loadPlatformConsole());
    const tuned = await openTuned([workFeature()], { parameters: { nodes: 3 } });
    const lookup = "{:ok, server} = Foundation.ProcessRegistry.lookup(:production, :config_server)";
    for (const [at, entry] of [lookup, text, "1 + 1"].entries()) {
      tuned.at(2 + at / 4);
      tuned.run.world.take({ kind: "console", target: "n1", text: entry });
    }
    tuned.at(9);
    const { intervention, interveningEntries } = createTuningView().render(
      tuned.run,
      { playing: false },
      {},
    ).data;
    expect(intervention).toEqual(expected && expect.objectContaining({ ...expected, by: "user" }));
    expect(interveningEntries.map(({ action }) => action.text)).toEqual(expected ? [text] : []);
  },
);

test("the times of live trials are the same on every variable's plot, and leave out probations", async () => {
  const tuned = await openTuned([workFeature()], {
    faults: "at 3 s: force size = 90\nat 9 s: propose size = 30",
    parameters: { nodes: 3 },
    isSampled: true,
  });
  const read = (variable: string) =>
    createTuningView().render(tuned.run, { playing: false }, { variable }).data;
  expect(tuned.at(12).results.join()).toMatch(/probation.*vote/);
  const { trials, liveTrials } = read("size");
  expect(trials.length).toBeGreaterThan(0);
  expect(liveTrials).toEqual({ sinceS: 0, spans: trials.map(({ atS, toS }) => ({ fromS: atS, toS })) });
  expect(read("momentum").liveTrials).toEqual(liveTrials);
});
