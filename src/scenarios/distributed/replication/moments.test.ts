// Each named moment shows what its story says.

import { expect } from "vitest";
import { testMoments } from "../../../dev/testkit/sim/test-moments.ts";
import { MOMENTS } from "./moments.ts";
import { readSales } from "./readings/box-offices.ts";

testMoments(MOMENTS, {
  "sold-twice"(run) {
    const tickets = readSales(run.world.nodes).map(({ protocol, sold, late }) => [protocol, sold + late]);
    const { merged_counters: merged, two_phase_commit: agreed, paxos } = Object.fromEntries(tickets);
    expect(merged).toBeGreaterThan(200);
    expect(agreed).toBeLessThan(paxos);
    expect(paxos).toBeLessThan(200);
  },
});
