// @module-tag slow

import { expect, test } from "vitest";
import { findResponse } from "#analysis/incident/incident.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { verifyAuditFile, writeAuditFile } from "#foundation/security/audit/index.ts";
import { createVariablesMachine } from "#mabeam/variables/index.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { guarded } from "./model/guarded-machine.ts";
import { initialPolicy } from "./model/policy.ts";
import { signed } from "./model/requests.ts";
import { readSecured } from "./model/state.ts";
import { readSecurity } from "./readings.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";
import { outcome } from "./text/outcome.ts";

function after(seconds, parameters = {}, plan = "", defects = []) {
  const options = optionsFor("security", 1, { agentsPerNode: 1, trialEveryTasks: 0, ...parameters });
  const run = openRun("security", 1, {
    ...options,
    inputs: scriptOf(plan, scenarioNamed("security").actions),
    defects,
  });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  const state = readSecured(run.world.nodes);
  const denials = state.audit
    .filter(({ outcome }) => outcome === "denied")
    .map((one) => `${one.principal} ${one.action}: ${one.reason}`);
  return {
    run,
    state,
    denials,
    reading: readSecurity(run.world.nodes),
    broken: run.checks.firstViolation?.checker,
  };
}

test("with signatures on, forged votes are denied and audited, and the agents reject the proposal", () => {
  const { run, state, denials, reading, broken } = after(6);
  expect(outcome(run.world, run.notes.at(-1).record).text).toBe(
    "Forged votes: 0 counted, 3 denied. The proposal learning_rate = 0.00001 is rejected.",
  );
  expect(broken).toBeUndefined();
  expect(reading.forgeries).toMatchObject([
    { forgedCounted: 0, forgedDenied: 3, realFor: 0, outcome: "rejected" },
  ]);
  expect(state.variables.learning_rate.value).toBe(0.01);
  expect(denials).toEqual([
    "bob propose: not permitted for the role viewer",
    ...["agent_01", "agent_02", "agent_03"].map(
      (agent) => `${agent} vote: forged: signed with mallory's key`,
    ),
  ]);
  expect(verifyAuditFile(writeAuditFile(state.audit)).status).toBe("intact");
});

test.each([
  [{ signatures: "off" }, ""],
  [{}, "at 3 s: switch signatures off"],
])(
  "with signatures off, they count and every agent trains with the forged value: %j %s",
  (parameters, plan) => {
    const { run, state, reading, broken } = after(6, parameters, plan);
    expect(broken).toBeUndefined();
    expect(reading.forgeries).toMatchObject([{ forgedCounted: 2, outcome: "accepted" }]);
    expect(state.variables.learning_rate.value).toBe(0.000_01);
    expect(findResponse(readIncident(run), "damage")).toBeDefined();
    expect(Object.values(state.agents).map(({ applied }) => applied.learning_rate)).toEqual([2, 2, 2]);
    expect(run.checks.states()[0]).toMatchObject({
      id: "security_votes_authentic",
      expectedFailure: { because: "signatures are off" },
    });
  },
);

test("roles decide who may change which variable and manage which agent", () => {
  const plan = `
    at 1.1 s: have alice propose weight_decay = 0.01
    at 1.2 s: have alice stop agent_01
    at 1.3 s: have alice suspend agent_02
    at 1.4 s: grant bob the role admin
    at 1.5 s: grant agent_03 the role viewer
    at 2.5 s: stop agent_02
    at 2.6 s: freeze batch_size
    at 3 s: propose momentum = 0.6`;
  const { state, denials, broken } = after(3.9, {}, plan);
  expect(broken).toBeUndefined();
  expect(denials).toEqual([
    "alice propose: not permitted for the role operator",
    "alice stop: not permitted for the role operator",
    "agent_03 vote: not permitted for the role viewer",
  ]);
  expect(state.roster.map(({ desired }) => desired)).toEqual(["running", "stopped", "running"]);
  expect([state.variables.weight_decay.value, state.variables.batch_size.isFrozen]).toEqual([0.1, true]);
  expect(state.proposals.at(-1).votes).toContainEqual(
    expect.objectContaining({ agent: "agent_03", decision: "abstain" }),
  );
});

test("the agents' own proposals and their batched votes are signed", () => {
  const { state, denials } = after(3.9, { agentsPerNode: 7, trialEveryTasks: 2 });
  expect(denials).toHaveLength(1);
  const actions = state.audit.filter(
    ({ principal, signature }) => principal.startsWith("agent") && signature !== null,
  );
  expect(new Set(actions.map(({ action }) => action))).toEqual(new Set(["propose", "vote"]));
});

test("a killed console is restarted, and the audit log outlives a crash of all nodes", () => {
  const crashes = ["n1", "n2", "n3"].map((node) => `at 5 s: crash ${node} for 500 ms`).join("\n");
  const { denials, broken } = after(8, {}, `at 1 s: kill n1:security_console\n${crashes}`);
  expect([broken, denials.length]).toEqual([undefined, 4]);
});

test("unsigned, altered, replayed and malformed commands are denied", () => {
  const inner = createVariablesMachine();
  const machine = guarded({ ...inner, initial: { ...inner.initial, roster: [] } }, initialPolicy(true));
  const freeze = { kind: "freeze", variable: "momentum", isFrozen: true };
  const valid = signed(freeze, "person", "1");
  const commands = [
    freeze,
    { ...valid, isFrozen: false },
    valid,
    valid,
    signed(freeze, "person", "2", "eve"),
    signed({ kind: "x" }, "alice", "3"),
    ["roster", 7],
    null,
  ];
  const { audit } = commands.reduce(
    (state, command, index) => machine.apply(state, { index, term: 1, command }).state,
    machine.initial,
  );
  expect(audit.map(({ reason }) => reason)).toEqual([
    "unknown principal",
    "invalid signature",
    "valid signature",
    "replayed",
    "forged: signed with an unknown key",
    "not permitted for the role operator",
    "unknown principal",
  ]);
});

test.each(SEEDED_BUGS.filter(({ plan }) => plan === undefined))("$checker finds $id", ({ id, checker }) => {
  expect(after(5, {}, "", [id]).broken).toBe(checker);
});

test("every action ends as done or refused", () => {
  const expected = [
    ["have alice suspend agent_02", "done"],
    ["have bob resume agent_02", "refused"],
    ["have alice stop agent_09", "refused"],
    ["have bob propose momentum = 0.5", "refused"],
    ["have person propose weight_decay = 7000", "refused"],
    ["have person propose weight_decay = 0.01", "done"],
    ["forge votes for momentum = 7000", "refused"],
    ["grant nobody the role viewer", "refused"],
    ["grant mallory the role viewer", "done"],
    ["forge votes for momentum = 0", "refused"],
    ["switch signatures off", "done"],
  ];
  const { run } = after(5, {}, expected.map(([action]) => `at 3.5 s: ${action}`).join("\n"));
  const outcomes = outcomesOf(run).filter(({ atUs }) => atUs === 3_500_000);
  expect(outcomes.map(({ status }, i) => [expected[i][0], status])).toEqual(expected);
});

test("a request that the log defers is audited once", () => {
  const plan = "at 1 s: stop agent_03\nat 1 s: start agent_03";
  const { state } = after(1.8, {}, plan);
  const orders = state.audit.filter(({ resources }) => resources.includes("agent_03"));
  expect(orders.map(({ action }) => action)).toEqual(["stop", "start"]);
});
