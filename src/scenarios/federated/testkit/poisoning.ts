/** Federated training with and without a poisoning attack. */

import { expect } from "vitest";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { summarizeFederation } from "../readings.ts";

/** Ten agents with the default skew, straggler and dropout; on one node and in short rounds, to spend the time on training. */
const FAST = { nodes: 1, agentsPerNode: 10, roundMs: 100, roundDeadlineMs: 100 };
const ROUNDS = 40;

function accuracyOf(seed: number, aggregator: string, poisoned: number): number {
  const options = optionsFor("federated", seed, { ...FAST, partitionSeed: seed, aggregator, poisoned });
  const run = openRun("federated", seed, { ...options, isLean: true });
  const read = () => summarizeFederation(run.world.nodes);
  for (let us = 1_000_000; us < 20_000_000 && read()?.round !== ROUNDS; us += 50_000)
    run.advance(us, Number.POSITIVE_INFINITY);
  expect([read().round, run.checks.firstViolation]).toEqual([ROUNDS, undefined]);
  return read().accuracy;
}

/** With 2 of 10 agents poisoned, the mean collapses and Multi-Krum stays within 5 points. */
export function expectMultiKrumToResist(seed: number): void {
  const unattacked = accuracyOf(seed, "mean", 0);
  expect(unattacked).toBeGreaterThan(0.9);
  expect(accuracyOf(seed, "mean", 2)).toBeLessThan(0.2);
  expect(accuracyOf(seed, "multi_krum", 2)).toBeGreaterThan(unattacked - 0.05);
}
