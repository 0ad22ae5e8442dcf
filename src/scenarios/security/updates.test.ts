// @module-tag slow

import { expect, test } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { verifyAuditFile, writeAuditFile } from "#foundation/security/audit/index.ts";
import { ANSWER_RULES } from "#mabeam/rounds/index.ts";
import { platformAfter } from "#testing/testkit/sim/run-with-features.ts";
import { BUGS } from "./model/names.ts";
import { readSecured } from "./model/state.ts";
import { readSecurity } from "./readings.ts";
import { outcome } from "./text/outcome.ts";

const SMALL = {
  with: "security+federated",
  nodes: 3,
  agentsPerNode: 1,
  trialEveryTasks: 0,
  localSteps: 3,
  stragglers: 0,
  dropoutPercent: 0,
  learningRate: 0.1,
};

function after(seconds, parameters, extras = {}) {
  const run = platformAfter(seconds, { ...SMALL, ...parameters }, extras);
  const state = readSecured(run.world.nodes);
  const denials = state.audit.filter(({ outcome }) => outcome === "denied");
  return {
    run,
    state,
    denials,
    reading: readSecurity(run.world.nodes),
    broken: run.checks.firstViolation?.checker,
  };
}

const plan = "at 1.3 s: forge updates";
const statusOf = (run) => outcome(run.world, run.notes.at(-1).record);

test("forged updates are denied and audited, and the global model is the one without an attack", () => {
  const { run, state, reading, denials, broken } = after(3.4, {}, { plan });
  const unattacked = after(3.4, {}).state.federation;
  expect(broken).toBeUndefined();
  expect(reading.forgedUpdates).toMatchObject([
    { protocol: "federation", forgedCounted: 0, forgedDenied: 3, realCounted: 3 },
  ]);
  expect(state.federation.step).toBeGreaterThan(reading.forgedUpdates[0].step);
  expect([state.federation.step, state.federation.value.weights]).toEqual([
    unattacked.step,
    unattacked.value.weights,
  ]);
  expect(new Set(denials.map(({ reason }) => reason))).toEqual(
    new Set(["forged: signed with mallory's key"]),
  );
  expect(reading.verified.updates).toBeGreaterThanOrEqual(3 * (state.federation.step - 1));
  expect(verifyAuditFile(writeAuditFile(state.audit)).status).toBe("intact");
  expect(statusOf(run).text).toBe("Forged updates: 0 counted, 3 denied.");

  const off = after(3.4, { signatures: "off" }, { plan });
  expect(off.broken).toBeUndefined();
  expect(off.state.federation.value.loss).toBeGreaterThan(1.1 * unattacked.value.loss);
  expect(statusOf(off.run)).toMatchObject({
    tone: "bad",
    text: "The forgery succeeded. Forged updates: 3 counted, 0 denied.",
  });
});

test("an edited update, and that of an agent without the right, are left out of the round", () => {
  const edit = (answer) =>
    answer.agent === "agent_01"
      ? { ...answer, payload: { ...answer.payload, weights: answer.payload.weights.with(7, 5) } }
      : answer;
  const own = { hooks: () => [ANSWER_RULES.add({ outgoing: edit })] };
  const { state, denials } = after(3, {}, { own, plan: "at 0.8 s: grant agent_02 the role voter" });
  expect(state.federation.value.contributions.map(({ agent }) => agent)).toEqual(["agent_03"]);
  expect(new Set(denials.map(({ principal, reason }) => `${principal}: ${reason}`))).toEqual(
    new Set(["agent_01: invalid signature", "agent_02: not permitted for the role voter"]),
  );
});

test("the invariant finds a coordinator that counts denied updates", () => {
  expect(after(2.5, {}, { plan, defects: [BUGS.ignoresUpdateCheck] }).broken).toBe(
    "security_updates_authentic",
  );
});

test("AutoML's answers are signed too", () => {
  const run = platformAfter(
    4,
    { with: "security+automl", nodes: 3, agentsPerNode: 1, trialEveryTasks: 0 },
    { plan },
  );
  expect(run.checks.firstViolation).toBeUndefined();
  const [attack] = readSecurity(run.world.nodes).forgedUpdates;
  expect(attack).toMatchObject({ protocol: "automl", forgedCounted: 0 });
  expect(Math.min(attack.forgedDenied, attack.realCounted)).toBeGreaterThan(0);
});

test("without rounds, forging updates is refused with the reason", () => {
  const run = platformAfter(2, { with: "security", nodes: 3, agentsPerNode: 1 }, { plan });
  expect(outcomesOf(run)).toMatchObject([{ status: "refused" }]);
  expect(statusOf(run).text).toContain("add federated or automl");
});
