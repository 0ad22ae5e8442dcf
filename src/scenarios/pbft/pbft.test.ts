// @module-tag slow

import { expect, test } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { BEHAVIOURS } from "#mabeam/pbft/index.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { ACTIONS } from "./actions.ts";
import { readReplicas, summarize } from "./readings.ts";
import { createPbftView } from "./view/pbft-view.ts";

const AT_REST = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function after(seconds, parameters, plan = "", defects = []) {
  const run = openRun("pbft", 1, {
    ...optionsFor("pbft", 1, parameters),
    inputs: scriptOf(plan, ACTIONS),
    defects,
  });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  const render = (params = {}) => createPbftView().render(run, AT_REST, params);
  return { run, render, summary: summarize(run.world.nodes), broken: run.checks.firstViolation?.checker };
}

test.each([4, 7, 20])("a fault-free decision among %i replicas takes 2n(n − 1) messages", (replicas) => {
  const { summary, run } = after(2, { replicas, faulty: 0 });
  expect(summary).toMatchObject({
    view: 0,
    decisions: 4,
    messagesPerDecision: 2 * replicas * (replicas - 1),
  });
  expect(run.checks.states().filter(({ id, checked }) => id.startsWith("pbft") && checked === 0)).toEqual([]);
});

test.each(BEHAVIOURS)(
  "two %s replicas of seven, the first primary among them, do not stop the registry",
  (behaviour) => {
    const { summary, broken } = after(8, { faulty: 2, behaviour });
    expect(broken).toBeUndefined();
    expect(summary.byzantine).toEqual(["n1", "n4"]);
    expect(summary.stableCheckpoint).toBeGreaterThanOrEqual(8);
    expect(summary.promoted.accuracy).toBeGreaterThan(0.8);
    expect(summary.view).toBe(["delayed", "colluding"].includes(behaviour) ? 0 : 1);
    expect(summary.rejectedMessages > 0).toBe(behaviour === "forging");
  },
);

test("three replicas that are turned colluding take the primary's place and break agreement", () => {
  const plan = ["n3", "n5", "n6"].map((node) => `at 1 s: turn replica ${node} colluding`).join("\n");
  expect(after(5, { faulty: 0 }, plan).broken).toBe("pbft_agreement");
});

test("agreement breaks once a third replica joins two liars", () => {
  const parameters = { replicas: 7, faulty: 2, behaviour: "colluding" };
  const inputs = [{ atUs: 450_000, action: { kind: "turn_replica", target: "n6", behaviour: "colluding" } }];
  const run = openRun("pbft", 1, { ...optionsFor("pbft", 1, parameters), inputs });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toMatchObject({ checker: "pbft_agreement", atUs: 677_713 });
});

test("three silent replicas of seven stop it visibly, and it goes on when one is correct again", () => {
  const stalled = after(20, { faulty: 3, behaviour: "silent" });
  expect([stalled.broken, stalled.summary.decisions]).toEqual(["pbft_liveness", 0]);
  expect(stalled.render().waitingS).toBeGreaterThan(2);
  const healed = after(6, { faulty: 3, behaviour: "silent" }, "at 3 s: turn replica n3 correct");
  expect(healed.summary.decisions).toBeGreaterThan(2);
});

test("a replica that was down for longer than the log holds catches up by state transfer", () => {
  const { run, summary } = after(13, { faulty: 0 }, "at 1 s: crash n3 for 11 s");
  const { replica } = readReplicas(run.world.nodes)[2];
  expect(replica.stateTransfers).toBe(1);
  expect(replica.current.sequence).toBeGreaterThanOrEqual(summary.decisions - 1);
});

test("without authentication, a forging primary gets its request executed", () => {
  const forging = { replicas: 4, faulty: 1, behaviour: "forging" };
  expect(after(2, forging, "", ["pbft_tags_unchecked"]).broken).toBe("pbft_validity");
});

test("the page shows the missed quorum and the view change of an equivocating primary", () => {
  const { phases } = after(2, {}).render({ request: 1 }).shown;
  expect(phases.map(({ label, quorum }) => [label, quorum && quorum.reached >= quorum.needed])).toEqual([
    ["Request", undefined],
    ["Pre-prepare, view 0", undefined],
    ["Prepare, view 0", false],
    ["Change to view 1", true],
    ["Pre-prepare, view 1", undefined],
    ["Prepare, view 1", true],
    ["Commit, view 1", true],
    ["Reply", true],
  ]);
});

test("a large group is drawn in nine lanes, with the quorum of the whole group", () => {
  const { lanes, shown } = after(0.5, { replicas: 100, faulty: 0 }).render();
  expect(lanes.map(({ id }) => id).slice(-2)).toEqual(["n7", "n8–n100"]);
  expect(shown.messages.length).toBeLessThan(150);
  expect(shown.phases.flatMap(({ quorum }) => quorum?.reached ?? [])).toEqual([67, 67, 34]);
});

test("a group without a correct replica is refused", () => {
  expect(scenarioNamed("pbft").checkFiles({ replicas: 4, faulty: 4 }, {})).toBe(
    "faulty must be less than replicas (4); got 4",
  );
});
