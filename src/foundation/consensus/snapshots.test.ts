/** Tests statements from §7 (log compaction) of the Raft paper and from chapter 5 of the dissertation (D). */

import { describe, expect, it } from "vitest";
import { Cluster } from "#testing/testkit/raft/cluster.ts";
import { among, Servers } from "#testing/testkit/raft/servers.ts";
import { CONSENSUS, type ConsensusState, consensusStateOf } from "./index.ts";
import { entriesFrom, lastIndexOf } from "./log.ts";
import type { RaftMessage } from "./message.ts";

/** Three servers that have committed `count` commands after the leader's first entry. */
function busy(count: number, keptEntries = 0): Servers {
  const servers = new Servers(3, { keptEntries });
  servers.elect(0);
  servers.propose(0, ...Array.from({ length: count }, (_, at) => `c${at + 1}`));
  servers.deliver();
  return servers;
}

function logOf(servers: Servers, id: number): readonly [base: number, last: number] {
  const { log } = servers.state(id).durable;
  return [log.baseIndex, lastIndexOf(log)];
}

describe("§7 log compaction", () => {
  it("each server takes snapshots independently, covering just the committed entries in its log", () => {
    const servers = busy(4);
    servers.propose(0, "not committed");
    servers.give(0, { kind: "snapshot", index: 5, data: "sum of 5" });
    expect(servers.state(0).durable.snapshot).toMatchObject({ index: 5, term: 1, data: "sum of 5" });
    expect([logOf(servers, 0), logOf(servers, 1)]).toEqual([
      [5, 6],
      [0, 5],
    ]);
    expect(() => servers.give(0, { kind: "snapshot", index: 6, data: "" })).toThrow(/has applied 5/);
  });

  it("once a server has written a snapshot, it may delete all entries up through its last included index", () => {
    const servers = busy(4, 2);
    const { writes } = servers.give(0, { kind: "snapshot", index: 5, data: "" });
    expect(writes.snapshot?.index).toBe(5);
    expect([writes.compacted, writes.deleted, writes.entries]).toEqual([[0, 2], undefined, []]);
  });

  it("the snapshot includes the latest configuration as of its last included index", () => {
    const servers = busy(1);
    const { configuration, configurationIndex } = servers.state(0);
    servers.give(0, { kind: "snapshot", index: 2, data: "" });
    expect(servers.state(0).durable.snapshot).toMatchObject({ configuration, configurationIndex });
    servers.restart(0);
    expect(servers.state(0)).toMatchObject({ configuration, configurationIndex });
  });

  it("the consistency check of the entry after the snapshot needs its last index and term, which it keeps", () => {
    const servers = busy(4);
    for (const id of [0, 1]) servers.give(id, { kind: "snapshot", index: 5, data: "" });
    servers.propose(0, "next");
    servers.deliver();
    expect(servers.states.map((state) => state.commitIndex)).toEqual([6, 6, 6]);
  });

  it("the leader sends its snapshot when it has discarded the next entry that it needs to send", () => {
    const servers = busy(1);
    servers.propose(0, "a", "b", "c");
    servers.deliver(among(0, 1));
    servers.give(0, { kind: "snapshot", index: 5, data: "sum of 5" });
    servers.propose(0, "behind");
    servers.pass(100_000);
    const sent: string[] = [];
    servers.deliver(({ to, message }) => {
      if (to === 2) sent.push(message.kind);
      return true;
    });
    expect(sent.filter((kind) => kind === "snapshot")).toHaveLength(1);
    expect(servers.installed[2]).toMatchObject({ index: 5, data: "sum of 5" });
    expect(servers.applied[2]?.map(({ index }) => index)).toEqual([1, 2, 6]);
    expect(logOf(servers, 2)).toEqual([5, 6]);
  });

  it("a snapshot that is lost on its way is sent again after the next heartbeat", () => {
    const servers = busy(1);
    servers.propose(0, "a", "b");
    servers.deliver(among(0, 1));
    servers.give(0, { kind: "snapshot", index: 4, data: "" });
    for (const isLossy of [true, false]) {
      servers.pass(100_000);
      servers.deliver(({ message }) => !isLossy || message.kind !== "snapshot");
    }
    expect(servers.installed[2]?.index).toBe(4);
  });

  it("a snapshot with new information replaces the follower's entire log", () => {
    const servers = busy(1);
    servers.propose(0, "mine", "too");
    servers.drop();
    const message: RaftMessage = {
      kind: "snapshot",
      from: 1,
      term: 2,
      snapshot: { index: 3, term: 2, data: "other", configurationIndex: 0, ...configurationOf(servers) },
      sentUs: 0,
    };
    const { writes } = servers.give(0, { kind: "message", message });
    expect(logOf(servers, 0)).toEqual([3, 3]);
    expect([writes.deleted, writes.compacted]).toEqual([
      [4, 4],
      [0, 3],
    ]);
    expect(servers.state(0).role).toEqual({ kind: "follower", leader: 1 });
  });

  it("of a snapshot that describes a prefix of its log, a follower keeps the entries that follow", () => {
    const servers = busy(4);
    const snapshot = { index: 3, term: 1, data: "", configurationIndex: 0, ...configurationOf(servers) };
    const before = entriesFrom(servers.state(1).durable.log, 1);
    const [reply] = servers.receive(1, { kind: "snapshot", from: 0, term: 1, snapshot, sentUs: 0 });
    expect(entriesFrom(servers.state(1).durable.log, 1)).toEqual(before);
    expect(reply).toMatchObject({ kind: "append_reply", accepted: true, index: 5 });
  });

  it("a snapshot of an older term is refused, and the refusal tells the newer one", () => {
    const servers = busy(1);
    const snapshot = { index: 9, term: 0, data: "", configurationIndex: 0, ...configurationOf(servers) };
    const [reply] = servers.receive(1, { kind: "snapshot", from: 2, term: 0, snapshot, sentUs: 0 });
    expect(reply).toMatchObject({ accepted: false, term: 1 });
  });
});

function configurationOf(servers: Servers) {
  return { configuration: servers.state(0).configuration };
}

describe("a cluster that compacts", { timeout: 30_000 }, () => {
  const timing = { snapshotEntries: 20, keptEntries: 5 };

  function serverOf(cluster: Cluster, id: number): ConsensusState {
    const node = cluster.nodes[id] as Cluster["nodes"][number];
    const pid = node.names.get(CONSENSUS);
    const process = pid === undefined ? undefined : node.find(pid);
    return consensusStateOf(process as NonNullable<typeof process>) as ConsensusState;
  }

  it("keeps its logs and disks short, and after a restart goes on from the snapshot", () => {
    const cluster = new Cluster({ seed: 5, clients: [0, 1], clientPauseUs: 5_000, timing });
    cluster.run(6_000_000);
    const { index } = serverOf(cluster, 2).replicated;
    expect(index).toBeGreaterThan(200);
    for (const node of cluster.nodes) {
      expect(serverOf(cluster, node.index).raft.durable.log.length).toBeLessThan(40);
      expect(Array.from(node.disk.files.keys()).length).toBeLessThan(50);
    }
    const node = cluster.nodes[2] as Cluster["nodes"][number];
    cluster.crash(node);
    cluster.boot(node);
    cluster.run(6_000_500);
    const { raft, replicated } = serverOf(cluster, 2);
    expect([replicated.index, raft.appliedIndex]).toEqual([index, index]);
  });

  it("a server that was away for long gets a snapshot, sessions included, and then equals the others", () => {
    const cluster = new Cluster({ seed: 6, clients: [0], clientPauseUs: 5_000, timing });
    const away = cluster.nodes[4] as Cluster["nodes"][number];
    cluster.run(1_000_000);
    cluster.crash(away);
    cluster.run(4_000_000);
    const seen: string[] = [];
    away.onEmit = (event) => seen.push(event);
    cluster.boot(away);
    cluster.run(5_000_000);
    expect(seen.filter((event) => event === "raft.snapshot_installed").length).toBeGreaterThanOrEqual(1);
    const states = cluster.nodes.map(({ index }) => serverOf(cluster, index).replicated);
    const shortest = Math.min(...states.map(({ index }) => index));
    expect(shortest).toBeGreaterThan(100);
    const ofShortest = states.filter(({ index }) => index === shortest);
    for (const state of ofShortest) expect(state).toEqual(ofShortest[0]);
  });
});
