// Each named moment shows what its story says.

import { expect } from "vitest";
import { readConsensus } from "../../../dev/testkit/sim/read-consensus.ts";
import { justBefore, testMoments } from "../../../dev/testkit/sim/test-moments.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { readEntryTerm } from "../../../platform/foundation/consensus/readings/open-entries.ts";
import { MOMENTS } from "./moments.ts";

testMoments(MOMENTS, {
  "two-leaders"(run) {
    const leaders = readConsensus(run.world).filter(({ up, role }) => up && role === "leader");
    expect(leaders.map(({ node, term }) => [node, term])).toEqual([
      [1, 1],
      [4, 2],
    ]);
  },
  "deaf-leader"(run) {
    expect(justBefore(run, "raft.stepped_down", 1_000)).toEqual([1]);
    expect(readConsensus(run.world).some(({ role }) => role === "leader")).toBe(false);
  },
  "majority-and-lost"(run) {
    const holders = readConsensus(run.world).filter(({ lastIndex }) => lastIndex >= 2);
    expect(holders.map(({ node, commitIndex }) => [node, commitIndex])).toEqual([
      [1, 1],
      [2, 1],
      [3, 1],
    ]);
    run.advance(4_200_000, Number.POSITIVE_INFINITY);
    expect(readEntryTerm(run.world.nodes[1] as Node, 2)).not.toBe(1);
  },
});
