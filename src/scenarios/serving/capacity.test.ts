// @module-tag slow
// Capacity, against what overloaded nodes really answer.

import { expect, test } from "vitest";
import { readNewestSecond } from "#analysis/cluster/traffic.ts";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { GATEWAY } from "./model/names.ts";

function open(parameters = {}): Run {
  const small = {
    nodes: 3,
    agentsPerNode: 1,
    requestsPerSecond: 50,
    trafficPattern: "steady",
    networkVariables: "off",
  };
  return new Run(optionsFor("platform", 42, { ...DEFAULT_SCENARIO.preset, ...small, ...parameters }));
}

function secondAt(run: Run, atS: number) {
  run.advance(atS * 1_000_000, Number.POSITIVE_INFINITY);
  return readNewestSecond(run.world);
}

test("capacity is what an overloaded cluster answers, and counts only the nodes that clients reach", () => {
  const run = open({ tuning: "off", requestsPerSecond: 300 });
  expect(secondAt(run, 0.1).capacity).toBeNull();
  const { capacity: whole, succeeded } = secondAt(run, 4);
  expect(succeeded / whole).toBeCloseTo(1, 1);

  giveInput(run.world, { kind: "cut_links", target: "network", links: ["n1-n2", "n1-n3"] });
  expect(secondAt(run, 4.1).capacity / whole).toBeCloseTo(1, 1);
  giveInput(run.world, { kind: "cut_links", target: "network", links: ["n1-n4"] });
  expect(secondAt(run, 4.11).capacity / whole).toBeCloseTo(2 / 3, 1);
  const later = secondAt(run, 6);
  expect(later.succeeded / later.capacity).toBeCloseTo(1, 1);

  giveInput(run.world, { kind: "pause_node", target: "n2" });
  expect(secondAt(run, 6.01).capacity / whole).toBeCloseTo(1 / 3, 1);
  giveInput(run.world, { kind: "hang_process", target: `n3:${GATEWAY}` });
  expect(secondAt(run, 8)).toMatchObject({ capacity: 0, succeeded: 0 });
});
