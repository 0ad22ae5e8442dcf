// @module-tag slow
// What the Devices page shows of real outages and budgets.

import { expect, test } from "vitest";
import { playPreset } from "#testing/testkit/sim/play-preset.ts";
import { manifest } from "../manifest.ts";
import { createDevicesView } from "../view/devices-view.ts";
import { deviceStates, nextStep, outcomeOf, tellsLostNodes } from "./devices.ts";

const play = (seed, more) => playPreset(manifest.scenarios[0], createDevicesView(), seed, more);

test("pressed as early as the page allows, the device falls behind while it trains, and then catches up", () => {
  const { at, act } = play(1, { trialEveryTasks: 0 });
  let seconds = 0.1;
  while (at(seconds).data.isStarting) seconds += 0.1;
  expect(seconds).toBeLessThan(2.4);
  act(...nextStep(at(seconds).data).actions);
  const offline = at(10).data;
  expect(deviceStates(offline).map(({ versionsBehind }) => versionsBehind)).toEqual([0, 1, 0]);
  expect(deviceStates(offline)[1].unsyncedTasks).toBeGreaterThan(5);
  expect(outcomeOf(offline).text).toBe("n5 has no link: it keeps training offline and is 1 version behind.");
  // The line above the outcome names a lost node of the cloud, but not the device again.
  expect(tellsLostNodes(offline, ["up", "up", "up", "up", "cut_off", "up"])).toBe(true);
  expect(tellsLostNodes(offline, ["down", "up", "up", "up", "cut_off", "up"])).toBe(false);
  const drained = {
    ...offline,
    devices: offline.devices.map((one) => (one.node === "n6" ? { ...one, trainingLacks: "battery" } : one)),
  };
  expect(outcomeOf(drained)).toEqual(outcomeOf(offline));
  act(...nextStep(offline).actions);
  const back = at(16).data;
  expect(deviceStates(back)[1]).toMatchObject({ versionsBehind: 0, unsyncedTasks: 0 });
  expect(outcomeOf(back)).toMatchObject({ tone: "good", text: expect.stringMatching(/^n5 caught up in/) });
});

test("a slow link has a backlog, and a crashed device stays in the picture", () => {
  const { at, act } = play(1, { nodes: 4, bandwidthKbps: 64, trialEveryTasks: 0 });
  expect(at(4).data.links[0].backlogUs).toBeGreaterThan(0);
  act({ kind: "crash_node", target: "n4" });
  expect(outcomeOf(at(4.5).data)).toEqual({ tone: "warning", text: "n4 is down." });
});
