// The director brings the run to each step from wherever the presenter left it. The session is a small model of the worker.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { recordingSession } from "../../../../dev/testkit/session-fixture.ts";
import { runStore } from "../../../../web/state/hooks.ts";
import { createDirector } from "./director.ts";
import { STEPS } from "./steps.ts";

const overview = { prediction: { inputs: { examples: [{ values: [1] }] } } };
let [run, inputs, director] = [{}, [], undefined];

function change(next, nextInputs = inputs) {
  [run, inputs] = [{ ...run, ...next }, nextInputs];
  runStore.setState({ assigns: { run, overview, timeline: { inputs } } });
  return true;
}

const session = {
  ...recordingSession().subject,
  openLink: async ({ atUs }) => change({ nowUs: atUs, playing: false, seekPercent: null, leader: "n2" }, []),
  act: async (action) => change({}, [...inputs, { atUs: run.nowUs, action }]),
  plan: async (coming) => change({}, [...inputs.filter(({ atUs }) => atUs <= run.nowUs), ...coming]),
  async transport({ kind, us, speed }) {
    if (kind === "seek") change({ nowUs: us, playing: false });
    if (kind === "play") change({ playing: true });
    if (kind === "speed") change({ speed });
  },
};

/** Enters them in one go, as quick presses do, and returns the inputs of the run. */
async function enter(...steps) {
  for (const step of steps) director.enter(step);
  await vi.advanceTimersByTimeAsync(5_000);
  return inputs.map(({ action }) => `${action.kind} ${action.target}`);
}

const [DIGIT, CRASH] = ["watch_prediction network", "crash_node n2"];

beforeEach(() => {
  vi.useFakeTimers();
  director = createDirector(session);
});
afterEach(() => {
  director.close();
  vi.useRealTimers();
});

test("left alone, it sends a sample, crashes the leader once it has checkpoints, and rewinds to before that", async () => {
  expect(await enter("draw")).toEqual([]);
  expect(await enter("learn")).toEqual([DIGIT]);
  expect(run).toMatchObject({ playing: true, speed: 0.25 });
  await enter("label");
  expect(await enter("crash")).toEqual([DIGIT, CRASH]);
  expect(inputs[1].atUs).toBe(5_000_000);
  change({ nowUs: 20_000_000, leader: "n4" });
  expect(await enter("rewind")).toEqual([DIGIT, CRASH]);
  expect(run).toMatchObject({ playing: false, nowUs: 4_500_000 });
});

test("the audience's drawing is kept, and going back replays the crash or takes it back", async () => {
  await enter("draw");
  await session.act({ kind: "watch_prediction", target: "drawing" });
  await enter("crash");
  change({ nowUs: 9_000_000, leader: "n4" });
  expect(await enter("crash")).toEqual(["watch_prediction drawing", CRASH]);
  expect([run.playing, run.nowUs < 5_000_000]).toEqual([true, true]);
  change({ nowUs: 9_000_000 });
  expect(await enter("label")).toEqual(["watch_prediction drawing"]);
});

test("skipping to the end still opens the run and crashes its leader, and closing restores the speed", async () => {
  expect(await enter(...STEPS.map(({ id }) => id))).toEqual([DIGIT, CRASH]);
  await enter("learn");
  director.close();
  expect(run.speed).toBe(1);
});

test.each([
  ["draw", true],
  ["rewind", false],
])("closed at the step %s, the run plays: %s", async (step, playing) => {
  await enter("draw", step);
  director.close();
  await enter();
  expect(run.playing).toBe(playing);
});

test("closed while its run is still opening, the run plays", async () => {
  change({ nowUs: 9_000_000, playing: true });
  director.enter("draw");
  director.close();
  await enter();
  expect(run).toMatchObject({ nowUs: 600_000, playing: true });
});
