import { expect, test } from "vitest";
import { Run } from "../../../analysis/run/run.ts";
import { openRun, optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import { createPrimitivesView } from "../view/primitives-view.ts";
import { VERDICT_OF } from "./outcome.ts";

const dataOf = (run) => createPrimitivesView().render(run, { playing: false }, {}).data;

function verdictsAt(seconds: number, plan: string) {
  const options = optionsFor("primitives", 1, { nodes: 3 });
  const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions) });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return Object.values(VERDICT_OF).map((verdictOf) => verdictOf(dataOf(run)));
}

const STALL = "at 2 s: stall the lock holder by 6000 ms";

test("the page tells what the safeguards have prevented", () => {
  const [lock, barrier, clocks, budget] = verdictsAt(10, STALL);
  expect(lock).toMatchObject({ tone: "good", text: expect.stringContaining("was refused") });
  expect(barrier).toMatchObject({
    tone: "good",
    text: expect.stringContaining("timed out waiting for agent_0"),
  });
  expect([clocks.tone, budget.tone]).toEqual(["neutral", "neutral"]);
});

test("the result of a late write stays after the write has left the picture", () => {
  expect(verdictsAt(24, STALL)[0].text).toMatch(/^The store has refused 1 late write, so all \d+ models/);
  expect(verdictsAt(24, `at 1 s: switch the safeguard fencing off\n${STALL}`)[0]).toMatchObject({
    tone: "bad",
    text: "Without fencing, 1 late write replaced a newer model with an older one.",
  });
});

test("with all safeguards off, it shows each of the four failures", () => {
  const off = Object.keys(VERDICT_OF).map((safeguard) => `at 1 s: switch the safeguard ${safeguard} off`);
  expect(verdictsAt(10, [...off, STALL].join("\n")).map(({ tone }) => tone)).toEqual([
    "bad",
    "bad",
    "bad",
    "bad",
  ]);
});

test("it has no data in another scenario", () => {
  expect(dataOf(openRun("rate-limiting", 1))).toBeNull();
});
