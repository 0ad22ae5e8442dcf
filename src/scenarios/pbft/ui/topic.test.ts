// @module-tag slow
// The top of the PBFT page on real runs: what the primary button does, and what the picture and the sentence then say.

import { expect, test } from "vitest";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { manifest } from "../manifest.ts";
import { createPbftView } from "../view/pbft-view.ts";
import { changeOf, inputsFromStart, primaryChange, turnsFor } from "./changes.ts";
import { outcomeOf, verdictOf } from "./outcome.ts";
import { layOut } from "./quorum-layout.ts";

const { preset } = manifest.scenarios[0];

function open(seed, parameters, inputs = []) {
  const run = openRun("pbft", seed, { ...optionsFor("pbft", seed, parameters), inputs });
  const view = createPbftView();
  const at = (seconds) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    return view.render(run, { playing: !run.stopped, speed: 1 }, {});
  };
  const press = (assigns, change) => {
    for (const action of turnsFor(assigns, change)) run.world.take(action);
  };
  const playOn = (seconds) => {
    run.goOn();
    return at(run.world.nowUs / 1_000_000 + seconds);
  };
  return { at, press, playOn };
}

test.each([
  [1, 0.05],
  [2, 0.9],
  [42, 3.3],
])("seed %i: one more liar at %f s gives two quorums that share only liars", (seed, seconds) => {
  const { at, press, playOn } = open(seed, preset);
  const before = at(seconds);
  press(before, primaryChange(before));
  const broken = at(seconds + 10);
  const { backers, committed } = broken.claims;
  expect([backers.A.length, backers.B.length]).toEqual([5, 5]);
  expect(backers.A.filter((name) => backers.B.includes(name))).toEqual(broken.summary.byzantine);
  expect(Math.min(committed.A.length, committed.B.length)).toBeGreaterThan(0);
  for (const { to, value } of broken.claims.lies) expect(backers[value]).toContain(to);
  expect(broken.claims.lies).toHaveLength(12);
  expect(outcomeOf(broken)).toMatchObject({ tone: "bad", text: expect.stringContaining("3 liars among 7") });

  for (let step = 0; step < 8; step++) expect(verdictOf(playOn(0.25))[1]).toBe("bad");

  const again = open(seed, { faulty: 0 }, inputsFromStart(broken, primaryChange(broken))).at(2);
  expect([outcomeOf(again).tone, again.summary.byzantine.length]).toEqual(["good", 2]);
});

test("two liars get no second quorum in any frame, also across a checkpoint", () => {
  const { at } = open(1, preset);
  for (let seconds = 0.5; seconds < 6; seconds += 0.1) {
    const { backers, committed } = at(seconds).claims;
    expect([backers.A.length, backers.B.length, committed.B]).toEqual([5, 4, []]);
  }
  expect(at(6).summary.stableCheckpoint).toBe(8);
});

test.each([{}, { replicas: 4, faulty: 0 }, { replicas: 5, faulty: 1 }, { replicas: 13, faulty: 2 }])(
  "the primary button breaks agreement from %j",
  (parameters) => {
    const { at, press } = open(3, parameters);
    const before = at(1.5);
    press(before, primaryChange(before));
    const { claims, violation, replicas } = at(11.5);
    expect(violation.checker).toBe("pbft_agreement");
    expect(Math.min(claims.committed.A.length, claims.committed.B.length)).toBeGreaterThan(0);
    const names = replicas.map(({ node }) => node);
    const { places } = layOut(names, claims, { width: 360, height: 440, isNarrow: true });
    expect(new Set([...places.values()].map(({ x, y }) => `${x} ${y}`)).size).toBe(names.length);
  },
);

test("a stall is trouble, and a click on a silent replica ends it", () => {
  const { at, press } = open(1, { faulty: 3, behaviour: "silent" });
  const stalled = at(3);
  expect(outcomeOf(stalled)).toMatchObject({ tone: "bad", text: expect.stringContaining("3 faulty") });
  press(stalled, changeOf(stalled.replicas[2]));
  expect(outcomeOf(at(6)).tone).toBe("good");
});
