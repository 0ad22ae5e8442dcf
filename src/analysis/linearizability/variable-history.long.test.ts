// The proposals, rollbacks and reads of a variable's clients are linearizable.

import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { VARIABLE_CLIENT_MODULE, variableClientChild } from "#mabeam/coordination/variable-client.ts";
import { rolloutPreset } from "#scenarios/distributed-training/index.ts";
import { createVersionedModel } from "#testing/testkit/linearizability/versioned-variable.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { decide } from "./decide.ts";
import { recordHistory } from "./recorded-run.ts";
import { verdictLine } from "./verdict.ts";

const MOMENTUM_INITIAL = 0.9;

/** A leader is cut off with a neighbour while proposals go on, and another node crashes. */
const FAULTS: readonly InputRecord[] = [
  { atUs: 3 * SECOND_US, action: { kind: "partition", target: "network", group: ["n4", "n5"] } },
  { atUs: 5 * SECOND_US, action: { kind: "heal_all", target: "network" } },
  { atUs: 6 * SECOND_US, action: { kind: "crash_node", target: "n2" } },
  { atUs: 7 * SECOND_US, action: { kind: "restart_node", target: "n2" } },
];

const CLIENT = { variable: "momentum", values: [0.8, 0.99], thinkUs: 100_000 } as const;

/** The agents propose nothing, so only the clients change momentum. */
const scenario = rolloutPreset({
  features: [
    {
      id: "clients",
      title: "Clients",
      summary: "A busy client on each node.",
      cluster: () => ({
        modules: [VARIABLE_CLIENT_MODULE],
        children: (node) => [variableClientChild({ ...CLIENT, name: `c${node}` })],
      }),
    },
  ],
});

function record(seed: number, defects: readonly string[] = []) {
  const run = openRun("variable-rollback", seed, { scenario, inputs: FAULTS, defects, checks: false });
  return recordHistory(run, 9 * SECOND_US);
}

it.each([2, 4])(
  "seed %i: proposals, rollbacks and reads are linearizable under faults",
  (seed) => {
    const history = record(seed);
    const changes = history.filter(({ op, result }) => op !== "read" && result !== null);
    expect(history.length).toBeGreaterThan(50);
    expect(changes.length).toBeGreaterThan(0);
    expect(verdictLine(decide(history, createVersionedModel(MOMENTUM_INITIAL)))).toMatch(/^linearizable/);
  },
  60_000,
);

it("shows reads that take the copy of a node for the truth: the seeded bug read_from_copy", () => {
  const isViolated = (seed: number): boolean =>
    decide(record(seed, ["read_from_copy"]), createVersionedModel(MOMENTUM_INITIAL)).kind === "violation";
  expect([1, 2, 3, 4].some(isViolated)).toBe(true);
}, 60_000);
