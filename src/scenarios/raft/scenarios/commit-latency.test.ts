// The commit latency of a healthy cluster, in one-way network trips, is exactly what theory predicts.

import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { readLeader, readServer } from "#foundation/consensus/readings/cluster.ts";
import { consensusFive } from "./consensus-five.ts";

const TRIP_US = 10_000;

/** Links that always take the same time, and writes so rare that none waits for another. */
const EVEN: Scenario = {
  ...consensusFive,
  link: { latencyUs: { kind: "constant", value: TRIP_US }, minUs: TRIP_US, lossPpm: 0 },
};

/** The one-way trips from appending an entry until it is committed on the leader, and on each follower. */
function tripsToCommit(): { readonly leader: ReadonlySet<number>; readonly followers: ReadonlySet<number> } {
  const parameters = { heartbeatMs: 100, writeEveryMs: 2_000 };
  const run = new Run({ scenario: EVEN, seed: 1, parameters, resources: {}, isLean: true });
  run.advance(3 * SECOND_US, Number.POSITIVE_INFINITY);
  const { world } = run;
  const first = readLeader(world.nodes);
  if (first === undefined) throw new Error("nobody leads");
  const appendedUs = new Map<number, number>();
  const known = world.nodes.map((node) => readServer(node)?.commitIndex ?? 0);
  const trips = { leader: new Set<number>(), followers: new Set<number>() };
  while (world.nowUs < 20 * SECOND_US && run.step()) {
    for (const node of world.nodes) {
      const server = readServer(node);
      if (server === undefined) continue;
      if (node.index === first.node && !appendedUs.has(server.lastIndex))
        appendedUs.set(server.lastIndex, world.nowUs);
      for (let index = (known[node.index] as number) + 1; index <= server.commitIndex; index++) {
        const sinceUs = appendedUs.get(index);
        if (sinceUs !== undefined)
          trips[node.index === first.node ? "leader" : "followers"].add((world.nowUs - sinceUs) / TRIP_US);
      }
      known[node.index] = server.commitIndex;
    }
  }
  expect(appendedUs.size).toBeGreaterThan(20);
  return trips;
}

describe("a write", () => {
  it("is committed after one round trip, and everybody knows half a round trip later", () => {
    expect(tripsToCommit()).toEqual({ leader: new Set([2]), followers: new Set([3]) });
  });
});
