/**
 * The `registers` world with a predictable leader, for scenarios that target it by name. Election timeouts rise from n1 to n5, so
 * n1 leads first and the next node takes over.
 */

import type { Scenario } from "#beam/world/scenario.ts";
import { registersBoot, registersScenario } from "./registers.ts";

/** The difference between the minimum election timeouts of consecutive nodes: longer than an election takes. */
const STAGGER_US = 60_000;
const SHORTEST_US = 200_000;

export const registersUnderFire: Scenario = {
  ...registersScenario,
  boot: (node, parameters) => registersBoot(node, parameters, staggered(node)),
};

/** Election timeouts by which the nodes take over in their order. */
export function staggered(node: number) {
  return {
    heartbeatUs: 50_000,
    electionTimeoutMinUs: SHORTEST_US + node * STAGGER_US,
    leaseUs: SHORTEST_US,
    electionTimeoutMaxUs: SHORTEST_US + node * STAGGER_US + 30_000,
  };
}
