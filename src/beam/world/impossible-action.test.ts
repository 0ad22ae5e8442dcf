// @module-tag slow
// Names that can never exist are refused; what is only absent at its moment is skipped and never narrated.

import { describe, expect, it } from "vitest";
import { inputsOfPlan } from "#api/run-setup.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { INPUT_LIMITS, SECOND_US } from "../base/index.ts";
import { scriptOf } from "./fault-script.ts";
import { giveInput } from "./give-input.ts";
import { whyImpossible } from "./impossible-action.ts";

const ALL = Number.POSITIVE_INFINITY;

function verdict(scenario: string, action: string): string {
  const plan = inputsOfPlan(`\nat 1 s: ${action}`, optionsFor(scenario, 1), INPUT_LIMITS);
  return plan.ok ? "accepted" : plan.error;
}

describe("a plan", () => {
  it.each([
    ["partition-3-2", "crash n9", 'line 2: there is no node "n9"; nodes are n1 to n5'],
    ["partition-3-2", "kill n1:concensus", 'no process "n1:concensus"; the nearest is "n1:consensus"'],
    ["partition-3-2", "propose lerning_rate = 0.05", 'the nearest is "learning_rate"'],
    ["partition-3-2", "propose learning_rate = 0.05 together with dropout = 0.9", 'no variable "dropout"'],
    ["two-halves", "cut n1-n6", 'there is no node "n6"'],
    ["two-halves", "cut n1-n1", "links join two nodes"],
    ["two-halves", "split into n1 | n2, n7", 'there is no node "n7"'],
    ["two-halves", "cut the links n1-n2, n3>n8", 'there is no node "n8"'],
    ["two-halves", "kill <n6.3>", 'there is no node "n6"'],
    ["two-halves", "fail init of concensus 1 time", 'no module "concensus"; the nearest is "consensus"'],
    ["who-gets-the-gpu", "let n1:ledger bid 5 % below the truth", "is not a bidder"],
    ["wake-me", "let n1:alerts call ligt at 5", 'no rule "ligt"; the nearest is "light"'],
    ["letters", "freeze learning_rate", "does not support the action"],
    ["seven-trainers", "propose learning_rate = 0.01", 'the nearest is "batch_size"'],
    ["seven-trainers", "propose batch_size = -0.5", "must be a whole number from 1 to 65536; got -0.5"],
    ["seven-trainers", "propose batch_size = big", "must be a whole number"],
    ["seven-trainers", "propose batch_size = 128", "accepted"],
    ["two-halves", "kill <n1.9999>", "accepted"],
    ["two-halves", "restart n1", "accepted"],
    ["cluster-services", "kill n4:backup", "accepted"],
    ["unused-setting", "kill n1:registry_tables", "accepted"],
    ["variable-rollback", "propose momentum = 0.5", "accepted"],
  ])("in %s, %j: %s", (scenario, action, expected) => {
    expect(verdict(scenario, action)).toContain(expected);
  });

  it.each(SCENARIOS.map(({ id }) => id))("may name every process that %s registers, and its script", (id) => {
    const fresh = openRun(id, 1).world;
    const { world } = openRun(id, 2, { checks: false, isLean: true });
    const targets = new Set<string>();
    for (let slice = 0; slice < 20; slice++) {
      world.runUntil(2 * SECOND_US, 400);
      for (const node of world.nodes)
        for (const name of node.names.keys()) targets.add(`${node.name}:${name}`);
    }
    // A name with a space can only be addressed by its pid.
    const named = [...targets].filter((target) => !target.includes(" "));
    const hangs = named.map((target) => ({ kind: "hang_process", target }) as const);
    const actions = [...hangs, ...world.inputs.map(({ action }) => action)];
    expect(actions.flatMap((action) => whyImpossible(fresh, action) ?? [])).toEqual([]);
    if (named.some((target) => target.endsWith(":variables"))) expect(world.scenario.variables).toBeDefined();
  });
});

describe("a run", () => {
  const inputs = scriptOf(
    `
    at 100 ms: crash n9
    at 200 ms: crash n2
    at 300 ms: kill n2:consensus
    at 400 ms: crash n2
  `,
    ALL_ACTIONS.specs,
  );

  it("records what it skipped, has no note of it, and forgets it when it goes back", () => {
    const run = openRun("seven-trainers", 1, { inputs });
    run.advance(250_000, ALL);
    const before = run.capture();
    run.advance(500_000, ALL);
    const expected = [
      [100_000, 'there is no node "n9"; nodes are n1 to n7'],
      [300_000, "n2:consensus is not alive: its node is down"],
      [400_000, "n2 is down; restart it first"],
    ];
    expect(run.skipped.map(({ atUs, reason }) => [atUs, reason])).toEqual(expected);
    expect(run.notes.map(({ number }) => number)).toEqual([2]);
    run.restore(before);
    expect(run.skipped).toHaveLength(1);
    run.advance(500_000, ALL);
    expect(run.skipped.map(({ atUs, reason }) => [atUs, reason])).toEqual(expected);
    expect(before.skipped).toHaveLength(1);
  });

  it("never trains with an invalid batch size", () => {
    const run = openRun("seven-trainers", 1, {
      inputs: scriptOf("at 1 s: propose batch_size = -0.5", ALL_ACTIONS.specs),
    });
    run.advance(2 * SECOND_US, ALL);
    expect(run.skipped).toHaveLength(1);
    expect(run.domain.since(0).filter(({ name }) => name.startsWith("trainer."))).toEqual([]);
    expect(giveInput(run.world, { kind: "propose", target: "learning_rate", value: 0.01 }).ok).toBe(false);
  });
});
