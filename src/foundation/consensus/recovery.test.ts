// @module-tag slow
/** The state that a server recovers after a crash has damaged its disk. */

import { describe, expect, it } from "vitest";
import { DAMAGED, type Node, recoverDisk, type StorageFate, setDisk } from "#beam/kernel/index.ts";
import { Cluster } from "#testing/testkit/raft/cluster.ts";
import { entryKey, META_KEY } from "./disk-keys.ts";
import { CONSENSUS, consensusStateOf, type RaftState } from "./index.ts";
import { lastIndexOf } from "./log.ts";

function raftOf(node: Node): RaftState {
  const process = node.find(node.names.get(CONSENSUS) as NonNullable<ReturnType<Node["names"]["get"]>>);
  return consensusStateOf(process as NonNullable<typeof process>)?.raft as RaftState;
}

/** A cluster with a client, two seconds old, and one of its followers. */
function running(clientPauseUs: number): { readonly cluster: Cluster; readonly follower: Node } {
  const timing = { snapshotEntries: 20, keptEntries: 5 };
  const cluster = new Cluster({ seed: 8, clients: [0, 1], clientPauseUs, timing });
  cluster.run(2_000_000);
  const follower = cluster.nodes.find((node) => raftOf(node).role.kind === "follower") as Node;
  return { cluster, follower };
}

describe("after a crash", { timeout: 60_000 }, () => {
  it("a damaged record of term and vote is read from its copy, and written again", () => {
    const { cluster, follower } = running(50_000);
    const meta = follower.disk.get(META_KEY);
    cluster.crash(follower);
    follower.disk.put(META_KEY, DAMAGED);
    cluster.boot(follower);
    cluster.run(cluster.nowUs + 100);
    expect(raftOf(follower).durable).toMatchObject(meta as object);
    expect(follower.disk.get(META_KEY)).toEqual(meta);
  });

  it("a server that has lost an entry it had answered for has no say until a leader has brought it back", () => {
    const { cluster, follower } = running(50_000);
    const lastIndex = lastIndexOf(raftOf(follower).durable.log);
    cluster.crash(follower);
    follower.disk.put(entryKey(lastIndex), DAMAGED);
    for (const { index } of cluster.nodes) cluster.setCut(index, follower.index, true);
    for (let start = 0; start < 2; start++) {
      cluster.boot(follower);
      cluster.run(cluster.nowUs + 1_500_000);
      const { loss, role, durable } = raftOf(follower);
      expect([loss?.index, role.kind]).toEqual([lastIndex, "follower"]);
      expect(lastIndexOf(durable.log)).toBe(lastIndex - 1);
      if (start === 0) cluster.crash(follower);
    }
    cluster.heal();
    cluster.run(cluster.nowUs + 1_000_000);
    expect(raftOf(follower).loss).toBeUndefined();
    expect(lastIndexOf(raftOf(follower).durable.log)).toBeGreaterThan(lastIndex);
  });

  it.each<StorageFate>(["torn", "lost_unsynced", "corrupt"])(
    "whatever a crash in the middle of a write leaves (%s), the log is whole and nothing was answered for that is gone",
    (fate) => {
      const { cluster } = running(3_000);
      for (const node of cluster.nodes) setDisk(node, { mode: "ok", syncUs: 5_000 }, 0);
      for (let round = 0; round < 40; round++) {
        const node = cluster.nodes[round % 5] as Node;
        cluster.run(cluster.nowUs + 30_000 + ((round * 7_919) % 20_000));
        cluster.crash(node);
        recoverDisk(node, fate);
        cluster.boot(node);
        cluster.run(cluster.nowUs + 100);
        const { loss, durable } = raftOf(node);
        expect([round, loss]).toEqual([round, undefined]);
        expect(durable.snapshot?.index ?? 0).toBeGreaterThanOrEqual(durable.log.baseIndex);
      }
      const before = Math.max(...cluster.nodes.map((node) => raftOf(node).commitIndex));
      cluster.run(cluster.nowUs + 2_000_000);
      for (const node of cluster.nodes) expect(raftOf(node).commitIndex).toBeGreaterThan(before);
    },
  );
});
