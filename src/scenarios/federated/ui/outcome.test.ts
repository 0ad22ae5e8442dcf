// @module-tag slow

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { manifest } from "../manifest.ts";
import { createFederatedView } from "../view/federated-view.ts";
import { isPulledBackwards, isSkewed, nextStepOf, outcomeOf, tallyOf } from "./outcome.ts";

const { preset } = manifest.scenarios[0];

function open(changes = {}) {
  return openRun("federated", 1, { ...optionsFor("federated", 1, { ...preset, ...changes }), checks: false });
}

function at(run, seconds, ...actions) {
  for (const action of actions) expect(giveInput(run.world, { target: "network", ...action }).ok).toBe(true);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createFederatedView().render(run, {}, {}).data;
}

test("Multi-Krum rejects the poisoned updates that ruin the baseline, until the plain mean lets them in", () => {
  // A rollback of the agents' own change would bring the good model back for a moment.
  const run = open({ tuning: "off" });
  expect(nextStepOf(at(run, 0.3))).toBe("poison");
  const held = at(run, 7.8, { kind: "poison_updates", agents: 2 });
  expect(tallyOf(held)).toEqual({ kept: 8, poisonedKept: 0, rejected: 2, poisonedRejected: 2 });
  expect(held.clients.filter(({ update }) => update.x < -update.norm / 4).map(({ agent }) => agent)).toEqual([
    "agent_01",
    "agent_02",
  ]);
  expect(held.summary.accuracy).toBeGreaterThan(0.88);
  expect(held.summary.baselineAccuracy).toBeLessThan(0.3);
  expect([held.timeS.at(-1), held.accuracy.at(-1)]).toEqual([7.8, held.summary.accuracy]);
  expect([outcomeOf(held).tone, nextStepOf(held)]).toEqual(["good", "useMean"]);
  const ruined = at(run, 10, { kind: "set_aggregator", rule: "mean" });
  expect(isPulledBackwards(ruined)).toBe(true);
  expect(isPulledBackwards({ ...held, last: ruined.last })).toBe(false);
  expect(outcomeOf({ ...held, summary: { ...held.summary, isStalled: true, coordinator: null } })).toEqual({
    tone: "bad",
    text: expect.stringMatching(/stalled .* no leader/),
  });
  expect(outcomeOf(ruined)).toEqual({
    tone: "bad",
    text: expect.stringMatching(/let 2 poisoned updates in, so the model fell/),
  });
});

test("single clients are poisoned and restored, and a new count replaces those choices", () => {
  const run = openOnTable("federated", { ...preset, target: "body_mass_g" });
  const poisoned = ({ clients, summary }) => [
    summary.poisoned,
    ...clients.filter(({ update }) => update.isPoisoned).map(({ agent }) => agent),
  ];
  expect(poisoned(at(run, 2))).toEqual([1, "agent_01"]);
  const clicks = [
    { kind: "poison_client", target: "agent_03" },
    { kind: "restore_client", target: "agent_01" },
  ];
  expect(poisoned(at(run, 3, ...clicks))).toEqual([1, "agent_03"]);
  const data = at(run, 4, { kind: "poison_updates", agents: 0 });
  expect(poisoned(data)).toEqual([0]);
  expect(outcomeOf(data).text).toContain("R²");
  expect(giveInput(run.world, { kind: "poison_client", target: "agent_77" }).error).toContain(
    "agent_77 is not running",
  );
});

test("the baseline leaves the model as it is", () => {
  const [compared, alone] = [true, false].map((meanBaseline) =>
    at(open({ meanBaseline, nodes: 1, poisoned: 1 }), 3),
  );
  expect(compared.accuracy).toEqual(alone.accuracy);
});

test("the shards are called non-IID only if they are", () => {
  expect([0.5, 1_000].map((alpha) => isSkewed(at(open({ alpha }), 0.7)))).toEqual([true, false]);
});
