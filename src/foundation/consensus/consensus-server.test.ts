import { describe, expect, it } from "vitest";
import { ensure } from "#beam/base/index.ts";
import { type Context, Node, receive, restoreSnapshot, type Term, takeSnapshot } from "#beam/kernel/index.ts";
import { cast, startLink } from "#beam/otp/index.ts";
import { Cluster, type ClusterOptions, LIST_MACHINE } from "#testing/testkit/raft/cluster.ts";
import { RAFT_EVENTS } from "./events.ts";
import {
  CONSENSUS,
  type ConsensusState,
  consensusStateOf,
  type LocalRead,
  type RaftView,
  readCurrent,
  readLocal,
  readRaft,
  submit,
  submitAsync,
  subscribe,
} from "./index.ts";

/** Functions that tests run as processes. They emit their results as events. */
const PROBES = {
  name: "probes",
  functions: {
    *submit(ctx: Context, session: string, sequence: number, timeoutUs: number) {
      ctx.emit(
        "probe",
        yield* submit(ctx, { session, sequence, command: `${session}${sequence}`, timeoutUs }),
      );
    },
    *submitAsync(ctx: Context) {
      submitAsync(ctx, { session: "a", sequence: 1, command: "async", tag: ["my", "tag"] });
      ctx.emit("probe", yield* receive());
    },
    submitAll(ctx: Context, sessions: readonly string[]) {
      for (const session of sessions)
        submitAsync(ctx, { session, sequence: 1, command: `${session}1`, tag: session });
    },
    *subscribe(ctx: Context, count: number) {
      subscribe(ctx);
      for (let i = 0; i < count; i++) ctx.emit("probe", yield* receive());
    },
    *readCurrent(ctx: Context, timeoutUs: number) {
      ctx.emit("probe", (yield* readCurrent(ctx, { by: "read_index", timeoutUs })) as unknown as Term);
    },
    /** Impersonates the leader to grant a pending read the read index `index`. */
    grant(ctx: Context, id: number, index: number) {
      cast(ctx, CONSENSUS, ["ready", { from: ctx.node, id, isLeased: false, index, by: "read_index" }]);
    },
    *read(ctx: Context) {
      ctx.emit("probe", (yield* readLocal(ctx)) as unknown as Term);
    },
  },
};

class ProbedCluster extends Cluster {
  readonly seen: {
    readonly node: number;
    readonly event: string;
    readonly data: Term;
    readonly atUs: number;
  }[] = [];

  constructor(options: Partial<ClusterOptions> = {}) {
    super({ seed: 11, modules: [PROBES], ...options });
    for (const node of this.nodes) {
      node.onEmit = (event, data) => this.seen.push({ node: node.index, event, data, atUs: node.nowUs });
    }
  }

  /** Starts a probe on a node: as the child of a fresh boot-like process. */
  probe(id: number, fn: keyof typeof PROBES.functions, ...args: readonly Term[]): void {
    const node = this.node(id);
    node.idleUntil(this.nowUs);
    node.arrive(this.nowUs + 1, id, 1_000_000 + this.seen.length + this.events, {
      kind: 0,
      to: { name: "spawner", node: id },
      from: undefined,
      body: ["spawn", "probes", fn, args],
      causeNode: id,
      causeSeq: 0,
    });
  }

  node(id: number): Node {
    return this.nodes[id] as Node;
  }

  view(id: number): RaftView | undefined {
    const pid = this.node(id).names.get(CONSENSUS);
    const process = pid === undefined ? undefined : this.node(id).find(pid);
    return process === undefined ? undefined : readRaft(process);
  }

  list(id: number): Term {
    const pid = this.node(id).names.get(CONSENSUS);
    const process = pid === undefined ? undefined : this.node(id).find(pid);
    return process === undefined ? undefined : consensusStateOf(process)?.replicated.machineState;
  }

  server(id: number): ConsensusState {
    const pid = ensure(this.node(id).names.get(CONSENSUS), "a server runs");
    return ensure(consensusStateOf(ensure(this.node(id).find(pid), "it is alive")), "it has a state");
  }

  leader(): number {
    return this.nodes.findIndex((node) => node.up && this.view(node.index)?.role === "leader");
  }

  probes(): Term[] {
    return this.seen.filter(({ event }) => event === "probe").map(({ data }) => data);
  }

  isolate(id: number, isCut = true): void {
    for (const { index } of this.nodes) {
      if (index === id) continue;
      this.setCut(id, index, isCut);
      this.setCut(index, id, isCut);
    }
  }
}

/** A cluster with a leader. */
function settled(options: Partial<ClusterOptions> = {}): ProbedCluster {
  const cluster = new ProbedCluster(options);
  cluster.run(2_000_000);
  return cluster;
}

function followerOf(cluster: ProbedCluster): number {
  return (cluster.leader() + 1) % 5;
}

describe("a sole voter", () => {
  it("leads only when its term is durable", () => {
    const cluster = new ProbedCluster({ size: 1 });
    cluster.node(0).disk.become("stuck", 0, 0);
    cluster.run(3_000_000);
    expect(cluster.view(0)).toMatchObject({ role: "candidate", term: 1 });
    cluster.node(0).disk.become("ok", 0, cluster.nowUs);
    cluster.node(0).disk.settle(cluster.nowUs);
    cluster.run(4_000_000);
    expect(cluster.view(0)).toMatchObject({ role: "leader", term: 1 });
  });

  it("answers a command only when its entry is durable", () => {
    const cluster = settled({ size: 1 });
    cluster.node(0).disk.become("ok", 300_000, cluster.nowUs);
    cluster.probe(0, "submit", "a", 1, 1_000_000);
    cluster.run(2_250_000);
    expect([cluster.probes(), cluster.list(0)]).toEqual([[], []]);
    cluster.run(2_500_000);
    expect(cluster.probes()).toEqual([["ok", 1, 2]]);
    expect(cluster.list(0)).toEqual(["a1"]);
  });
});

describe("a cluster of consensus servers", { timeout: 30_000 }, () => {
  it("elects one leader, whom all know", () => {
    const cluster = settled();
    const leader = cluster.leader();
    expect(cluster.nodes.map(({ index }) => cluster.view(index)?.leader)).toEqual([
      leader,
      leader,
      leader,
      leader,
      leader,
    ]);
    expect(cluster.nodes.filter(({ index }) => cluster.view(index)?.role === "leader")).toHaveLength(1);
  });

  it("emits only events it has declared, the election with its votes and waiting time", () => {
    const cluster = settled({ clients: [0] });
    const events = new Set(cluster.seen.map(({ event }) => event));
    events.delete("client_done");
    for (const event of events) expect(Object.keys(RAFT_EVENTS)).toContain(event);
    const elected = cluster.seen.find(({ event }) => event === "raft.leader_elected")?.data as {
      votes: number;
      waitedUs: number;
    };
    expect(elected.votes).toBeGreaterThanOrEqual(3);
    expect(elected.waitedUs).toBeGreaterThanOrEqual(400_000);
  });

  it("answers a client at any server, and applies the command on all", () => {
    const cluster = settled();
    cluster.probe(followerOf(cluster), "submit", "a", 1, 1_000_000);
    cluster.probe(cluster.leader(), "submit", "b", 1, 1_000_000);
    cluster.run(2_500_000);
    expect(cluster.probes().map((result) => (result as Term[])[0])).toEqual(["ok", "ok"]);
    for (const { index } of cluster.nodes)
      expect(new Set(cluster.list(index) as string[])).toEqual(new Set(["a1", "b1"]));
  });

  it("a repeated command gets the same answer and index and is performed once", () => {
    const cluster = settled();
    for (const id of [0, 1, 2]) {
      cluster.probe(id, "submit", "a", 1, 1_000_000);
      cluster.run(cluster.nowUs + 200_000);
    }
    const [first, second, third] = cluster.probes();
    expect((first as Term[])[0]).toBe("ok");
    expect([second, third]).toEqual([first, first]);
    expect(cluster.list(3)).toEqual(["a1"]);
  });

  it("answers an asynchronous submission with a message", () => {
    const cluster = settled();
    cluster.probe(followerOf(cluster), "submitAsync");
    cluster.run(2_500_000);
    expect(cluster.probes()).toEqual([["consensus", "answer", ["my", "tag"], ["ok", 1, 2]]]);
  });

  it("tells a subscriber the state first, then every notice in order, and who leads", () => {
    const cluster = settled();
    const id = followerOf(cluster);
    cluster.probe(id, "submit", "a", 1, 1_000_000);
    cluster.run(2_500_000);
    cluster.probe(id, "subscribe", 4);
    cluster.run(2_600_000);
    cluster.probe(id, "submit", "a", 2, 1_000_000);
    cluster.run(3_000_000);
    cluster.probe(id, "submit", "a", 3, 1_000_000);
    cluster.run(3_500_000);
    const term = cluster.view(id)?.term;
    expect(cluster.probes().filter((data) => (data as Term[])[0] === "consensus")).toEqual([
      ["consensus", "state", 2, ["a1"]],
      ["consensus", "leader", false, term],
      ["consensus", "notice", 3, ["appended", "a2"]],
      ["consensus", "notice", 4, ["appended", "a3"]],
    ]);
  });

  it("tells subscribers when their server begins and ceases to lead", () => {
    const cluster = new ProbedCluster();
    cluster.run(10_000);
    for (const { index } of cluster.nodes) cluster.probe(index, "subscribe", 4);
    cluster.run(2_000_000);
    const leader = cluster.leader();
    cluster.isolate(leader);
    cluster.run(3_000_000);
    const told = cluster.seen.filter(
      ({ event, node, data }) => event === "probe" && node === leader && (data as Term[])[1] === "leader",
    );
    expect(told.map(({ data }) => (data as Term[])[2])).toEqual([false, true, false]);
  });

  it("reads locally without asking anybody", () => {
    const cluster = settled();
    cluster.probe(followerOf(cluster), "read");
    cluster.run(2_100_000);
    const read = cluster.probes()[0] as unknown as LocalRead;
    expect(read).toMatchObject({ role: "follower", leader: cluster.leader(), state: LIST_MACHINE.initial });
  });
});

describe("when things break", { timeout: 30_000 }, () => {
  it("a new leader follows a crashed one within two election timeouts, and knows all that was committed", () => {
    const cluster = settled({ clients: [0, 1, 2, 3, 4] });
    const crashed = cluster.leader();
    const before = cluster.list(crashed) as string[];
    cluster.crash(cluster.node(crashed));
    cluster.run(cluster.nowUs + 1_600_000);
    const leader = cluster.leader();
    expect(leader).not.toBe(crashed);
    expect(leader).toBeGreaterThanOrEqual(0);
    expect((cluster.list(leader) as string[]).slice(0, before.length)).toEqual(before);
  });

  it("a restarted server has its state back from its own disk at once, and catches up", () => {
    const cluster = settled({ clients: [0] });
    const id = [1, 2, 3, 4].find((each) => each !== cluster.leader()) as number;
    const before = cluster.list(id) as string[];
    expect(before.length).toBeGreaterThan(5);
    cluster.crash(cluster.node(id));
    cluster.run(cluster.nowUs + 500_000);
    cluster.boot(cluster.node(id));
    cluster.run(cluster.nowUs + 10);
    expect(cluster.list(id)).toEqual(before);
    cluster.run(cluster.nowUs + 1_000_000);
    expect((cluster.list(id) as string[]).length).toBeGreaterThan(before.length);
  });

  it("all servers crash at once: nothing that was answered is lost", () => {
    const cluster = settled({ clients: [0] });
    const answered = cluster.seen.filter(({ event }) => event === "client_done").length;
    expect(answered).toBeGreaterThan(5);
    for (const node of cluster.nodes) cluster.crash(node);
    for (const node of cluster.nodes) cluster.boot(node);
    cluster.run(cluster.nowUs + 2_000_000);
    expect((cluster.list(cluster.leader()) as string[]).length).toBeGreaterThanOrEqual(answered);
  });

  it("in a minority nothing is confirmed: the answer is a timeout, and after healing the retry settles it", () => {
    const cluster = settled();
    const old = cluster.leader();
    cluster.isolate(old);
    cluster.probe(old, "submit", "a", 1, 900_000);
    cluster.run(cluster.nowUs + 2_000_000);
    expect(cluster.probes()).toEqual([["error", "timeout"]]);
    expect(cluster.view(old)?.role).not.toBe("leader");
    cluster.isolate(old, false);
    cluster.run(cluster.nowUs + 1_000_000);
    cluster.probe(old, "submit", "a", 1, 900_000);
    cluster.run(cluster.nowUs + 1_000_000);
    expect((cluster.probes()[1] as Term[])[0]).toBe("ok");
    for (const { index } of cluster.nodes) expect(cluster.list(index)).toEqual(["a1"]);
  });

  it("a server that never knew a leader says so: the command was certainly not performed", () => {
    const cluster = new ProbedCluster();
    cluster.isolate(2);
    cluster.run(3_000_000);
    cluster.probe(2, "submit", "a", 1, 500_000);
    cluster.run(cluster.nowUs + 1_000_000);
    expect(cluster.probes()).toEqual([["error", "no_leader"]]);
  });

  it("a request waits for the next leader and is answered in time", () => {
    const cluster = settled();
    const follower = followerOf(cluster);
    cluster.crash(cluster.node(cluster.leader()));
    cluster.probe(follower, "submit", "a", 1, 3_000_000);
    cluster.run(cluster.nowUs + 3_000_000);
    expect((cluster.probes()[0] as Term[])[0]).toBe("ok");
  });

  it("a lost backlog is forwarded again 32 requests at a time, and the next as soon as those are answered", () => {
    const cluster = settled();
    const [leader, follower] = [cluster.leader(), followerOf(cluster)];
    const sessions = Array.from({ length: 600 }, (_, i) => `s${i}-`);
    cluster.setCut(follower, leader, true);
    cluster.probe(follower, "submitAll", sessions);
    cluster.run(cluster.nowUs + 50_000);
    cluster.setCut(follower, leader, false);
    for (let ms = 0; ms < 500 && cluster.list(leader).length === 0; ms++) cluster.run(cluster.nowUs + 1_000);
    const commands = sessions.map((session) => `${session}1`);
    expect(cluster.list(leader)).toEqual(commands.slice(0, 32));
    cluster.run(cluster.nowUs + 500_000);
    expect(cluster.list(leader)).toEqual(commands);
  });

  it("a request behind a backlog times out at its own deadline", () => {
    const cluster = settled();
    const follower = followerOf(cluster);
    const sessions = Array.from({ length: 32 }, (_, i) => `s${i}-`);
    cluster.isolate(follower);
    cluster.probe(follower, "submitAll", sessions);
    cluster.run(cluster.nowUs + 1_000);
    cluster.probe(follower, "submit", "late", 1, 20_000);
    cluster.run(cluster.nowUs + 25_000);
    expect(cluster.server(follower).requests).toHaveLength(32);
  });

  it("a read that may be answered after an entry that does not come waits quietly until its time is up", () => {
    const cluster = settled();
    const id = (cluster.leader() + 1) % 5;
    cluster.isolate(id);
    cluster.probe(id, "readCurrent", 900_000);
    cluster.run(cluster.nowUs + 1_000);
    const { index } = cluster.server(id).replicated;
    cluster.probe(id, "grant", cluster.server(id).reads[0]?.id, index + 1);
    cluster.run(cluster.nowUs + 1_000);
    expect(cluster.server(id).reads[0]?.granted?.index).toBe(index + 1);
    const untilUs = cluster.nowUs + 1_000_000;
    for (let events = 0; events < 500 && cluster.step(untilUs); events++);
    expect([cluster.nowUs, cluster.probes()]).toEqual([untilUs, [["error", "timeout"]]]);
  });

  it("a server that comes back from isolation causes no change of leader (R24)", () => {
    const cluster = settled();
    const leader = cluster.leader();
    const id = followerOf(cluster);
    cluster.isolate(id);
    cluster.run(cluster.nowUs + 5_000_000);
    cluster.isolate(id, false);
    const term = cluster.view(leader)?.term;
    cluster.run(cluster.nowUs + 3_000_000);
    expect([cluster.leader(), cluster.view(leader)?.term, cluster.view(id)?.leader]).toEqual([
      leader,
      term,
      leader,
    ]);
  });

  it("without pre-vote and check-quorum it would", () => {
    const cluster = settled({ timing: { preVote: false, checkQuorum: false } });
    const id = followerOf(cluster);
    const term = cluster.view(cluster.leader())?.term as number;
    cluster.isolate(id);
    cluster.run(cluster.nowUs + 5_000_000);
    cluster.isolate(id, false);
    cluster.run(cluster.nowUs + 3_000_000);
    expect(cluster.view(cluster.leader())?.term).toBeGreaterThan(term);
  });

  it("a bad configuration refuses the start with a reason", () => {
    const found: Term[] = [];
    const probe = {
      name: "bad_start",
      functions: {
        *start(ctx: Context) {
          ctx.trapExit(true);
          found.push(
            yield* startLink(ctx, CONSENSUS, { machine: "list_machine", members: [] }, { name: CONSENSUS }),
          );
        },
      },
    };
    const code = new Map(new ProbedCluster().node(0).code).set("bad_start", probe);
    const node = new Node({ index: 0, seed: 1, code });
    node.boot(["bad_start", "start", []], 0);
    while (node.step());
    expect(found).toEqual([["error", ["bad_config", "members: at least one server"]]]);
  });
});

describe("as data", { timeout: 30_000 }, () => {
  it("the same seed gives the same run", () => {
    const hashOf = (): string => {
      const cluster = new ProbedCluster({ clients: [0, 2] });
      cluster.run(3_000_000);
      return cluster.hash();
    };
    expect(hashOf()).toBe(hashOf());
  });

  it("nodes restored from snapshots in the middle go on to the same hash", () => {
    const straight = new ProbedCluster({ clients: [0, 2, 4] });
    straight.run(3_000_000);
    const cluster = new ProbedCluster({ clients: [0, 2, 4] });
    for (const cutUs of [300_000, 650_000, 900_000, 1_700_000, 2_500_001]) {
      cluster.run(cutUs);
      for (const node of cluster.nodes) restoreSnapshot(node, takeSnapshot(node));
    }
    cluster.run(3_000_000);
    expect(cluster.hash()).toBe(straight.hash());
  });
});
