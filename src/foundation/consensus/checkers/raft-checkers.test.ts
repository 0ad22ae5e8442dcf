// @module-tag slow

import { describe, expect, it } from "vitest";
import { EVENT_KIND, type Node, type Pid, type Process } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { type Checks, createChecks } from "#beam/world/checks.ts";
import { RAFT_BUG_CASES } from "#testing/testkit/raft/bug-cases.ts";
import { Cluster } from "#testing/testkit/raft/cluster.ts";
import { runStorm } from "#testing/testkit/raft/storm.ts";
import {
  CONSENSUS,
  type ConsensusState,
  consensusStateOf,
  type LogEntry,
  leaderOf,
  META_KEY,
  RAFT_BUGS,
  type RaftState,
} from "../index.ts";
import { appendEntries, EMPTY_LOG } from "../log.ts";
import { ALL_CHANGES } from "./change-bits.ts";
import { RAFT_CHECKERS } from "./index.ts";

const PATIENCE_MS = 60_000;

/** Virtual time within which a cluster must recover: a few election timeouts. */
const CALM_US = 1_500_000;

/** Runs a storm of random faults with all checkers, until the first violation. */
function watchedStorm(seed: number, defects: readonly string[]): { cluster: Cluster; checks: Checks } {
  const watching: { checks?: Checks } = {};
  const cluster = runStorm(seed, defects, (storm) => {
    const checks = createChecks(RAFT_CHECKERS, { nodes: storm.nodes });
    watching.checks = checks;
    return {
      afterEvent: (node) => checks.afterEvent(node),
      isOver: () => checks.firstViolation !== undefined,
    };
  });
  return { cluster, checks: watching.checks as Checks };
}

function violators(checks: Checks): string[] {
  return checks.states().flatMap(({ id, violation }) => (violation === undefined ? [] : [id]));
}

describe("in storms", () => {
  it("the protocol as it should be violates nothing, and recovers when the storm is over", {
    timeout: PATIENCE_MS,
  }, () => {
    for (let seed = 1; seed <= 6; seed++) {
      const { cluster, checks } = watchedStorm(seed, []);
      const committed = Math.max(...cluster.nodes.map(commitOf));
      cluster.calm();
      cluster.run(cluster.nowUs + CALM_US);
      expect([seed, checks.firstViolation]).toEqual([seed, undefined]);
      for (const { id, checked } of checks.states()) {
        // A storm has neither reads nor a network that the liveness checker could inspect.
        if (!id.endsWith("reads_are_current") && id !== "raft_liveness")
          expect([id, checked > 100]).toEqual([id, true]);
      }
      const leaders = new Set(cluster.nodes.map((node) => leaderOf(serverOf(node).raft)));
      expect([seed, leaders.size, leaders.has(null)]).toEqual([seed, 1, false]);
      for (const node of cluster.nodes) expect(commitOf(node)).toBeGreaterThan(committed);
    }
  });

  it(
    "watching changes nothing: the same hash with and without checkers",
    () => {
      const watched = watchedStorm(3, []).cluster;
      const alone = runStorm(3, [], () => ({ afterEvent: () => undefined, isOver: () => false }));
      expect(watched.hash()).toBe(alone.hash());
    },
    PATIENCE_MS,
  );

  /** Storms have no membership changes or reads, so these seeded bugs are covered by campaign scenarios instead. */
  const inCampaigns = RAFT_BUGS.slice(RAFT_BUGS.indexOf("raft_snapshot_not_applied") + 1);
  const beyondStorms = ["raft_removed_leader_stays", ...inCampaigns];

  it("there is a case for every seeded bug that a storm can meet", () => {
    const met = RAFT_BUGS.filter((seededBug) => !beyondStorms.includes(seededBug));
    expect(RAFT_BUG_CASES.map(({ seededBug }) => seededBug)).toEqual(met);
  });

  it.each(RAFT_BUG_CASES)(
    "$checker finds $seededBug in storm $seed",
    ({ seededBug, checker, seed }) => {
      const { cluster, checks } = watchedStorm(seed, [seededBug]);
      expect(violators(checks)).toContain(checker);
      const found = checks.states().find(({ id }) => id === checker)?.violation;
      expect(found?.event?.seq).toBeGreaterThan(0);
      expect(found?.atUs).toBeLessThanOrEqual(cluster.nowUs);
    },
    PATIENCE_MS,
  );
});

/** A calm cluster with a leader and some committed entries, and checkers that have just begun to watch. */
function calm(): { cluster: Cluster; checks: Checks; leader: Node; follower: Node } {
  const cluster = new Cluster({ seed: 7, clients: [0] });
  cluster.run(3_000_000);
  const checks = createChecks(RAFT_CHECKERS, { nodes: cluster.nodes });
  for (const node of cluster.nodes) {
    node.ran = processOf(node);
    checks.afterEvent(node);
  }
  const isLeader = (node: Node): boolean => serverOf(node).raft.role.kind === "leader";
  const leader = cluster.nodes.find(isLeader) as Node;
  return { cluster, checks, leader, follower: cluster.nodes.find((node) => !isLeader(node)) as Node };
}

function processOf(node: Node): Process {
  return node.find(node.names.get(CONSENSUS) as Pid) as Process;
}

function serverOf(node: Node): ConsensusState {
  return consensusStateOf(processOf(node)) as ConsensusState;
}

function commitOf(node: Node): number {
  const pid = node.names.get(CONSENSUS);
  return pid === undefined ? 0 : serverOf(node).raft.commitIndex;
}

/** Replaces the state of a node's server, as an event would, and runs the checkers. */
function forge(checks: Checks, node: Node, change: (server: ConsensusState) => ConsensusState): string[] {
  const process = processOf(node);
  node.currentSeq = node.record(EVENT_KIND.message, undefined, undefined, node.index, 0, "forged");
  process.state = change(serverOf(node));
  node.ran = process;
  checks.afterEvent(node);
  return violators(checks);
}

function raft(change: (state: RaftState) => Partial<RaftState>): (server: ConsensusState) => ConsensusState {
  return (server) => ({ ...server, raft: { ...server.raft, ...change(server.raft) } });
}

function rewritten({ durable }: RaftState, from: number, term: number): RaftState["durable"] {
  const entries = durable.log.chunks
    .flat()
    .map((entry) => (entry.index >= from ? { ...entry, term } : entry));
  return { ...durable, log: appendEntries(EMPTY_LOG, entries) };
}

describe("each checker, shown a forged state", () => {
  it("finds nothing in the true one", () => {
    const { cluster, checks } = calm();
    cluster.observer = (node) => checks.afterEvent(node);
    cluster.run(4_000_000);
    expect(violators(checks)).toEqual([]);
  });

  it("two leaders of one term", () => {
    const { checks, leader, follower } = calm();
    const { role } = serverOf(leader).raft;
    expect(
      forge(
        checks,
        follower,
        raft(() => ({ role })),
      ),
    ).toContain("raft_election_safety");
  });

  it("a term that goes back on disk", () => {
    const { checks, follower } = calm();
    follower.disk.put(META_KEY, { term: 0, votedFor: null });
    expect(
      forge(
        checks,
        follower,
        raft(() => ({})),
      ),
    ).toContain("raft_term_monotonic");
  });

  it("a term that is not on disk", () => {
    const { checks, follower } = calm();
    const forged = raft(({ durable }) => ({ durable: { ...durable, term: durable.term + 1 } }));
    expect(forge(checks, follower, forged)).toContain("raft_term_monotonic");
  });

  it("a second vote in one term", () => {
    const { checks, leader, follower } = calm();
    const { term, votedFor } = serverOf(leader).raft.durable;
    follower.disk.put(META_KEY, { term, votedFor: ((votedFor ?? 0) + 1) % 5 });
    expect(
      forge(
        checks,
        follower,
        raft(() => ({})),
      ),
    ).toContain("raft_one_vote");
  });

  it("a leader that rewrites its log", () => {
    const { checks, leader } = calm();
    const forged = raft((state) => ({ durable: rewritten(state, 3, 1) }));
    expect(forge(checks, leader, forged)).toContain("raft_leader_append_only");
  });

  it("an entry behind another history", () => {
    const { checks, follower } = calm();
    const forged = raft((state) => {
      const entries = state.durable.log.chunks.flat();
      const other = entries.map(
        (entry): LogEntry => (entry.index === 2 ? { kind: "noop", index: 2, term: entry.term } : entry),
      );
      return { durable: { ...state.durable, log: appendEntries(EMPTY_LOG, other) } };
    });
    expect(forge(checks, follower, forged)).toEqual(["raft_log_matching", "raft_no_truncation_below_commit"]);
  });

  it("a commit of what only the leader has", () => {
    const { checks, leader } = calm();
    const index = serverOf(leader).raft.durable.log.length + 1;
    const forged = raft(({ durable, ...state }) => {
      const entry: LogEntry = { kind: "noop", index, term: durable.term };
      return {
        ...state,
        durable: { ...durable, log: appendEntries(durable.log, [entry]) },
        commitIndex: index,
      };
    });
    expect(forge(checks, leader, forged)).toEqual(["raft_commit_durable"]);
  });

  it("a leader that commits an entry of an older term by counting", () => {
    const { checks, leader } = calm();
    const index = serverOf(leader).raft.durable.log.length + 1;
    const forged = raft(({ durable }) => {
      const entry: LogEntry = { kind: "noop", index, term: durable.term - 1 };
      return { durable: { ...durable, log: appendEntries(durable.log, [entry]) }, commitIndex: index };
    });
    expect(forge(checks, leader, forged)).toContain("raft_current_term_commit");
  });

  it("a new leader without the committed entries", () => {
    const { checks, leader, follower } = calm();
    const { role } = serverOf(leader).raft;
    const emptyLeaderOf = (later: number) =>
      raft(({ durable }) => ({ role, durable: { ...durable, term: durable.term + later, log: EMPTY_LOG } }));
    expect(forge(checks, follower, emptyLeaderOf(1))).toContain("raft_leader_completeness");
  });

  it("but not one that counts its last votes of an old term when a later term has begun to commit", () => {
    const { checks, leader, follower } = calm();
    const { role } = serverOf(leader).raft;
    const forged = raft(({ durable }) => ({ role, durable: { ...durable, log: EMPTY_LOG } }));
    expect(forge(checks, follower, forged)).not.toContain("raft_leader_completeness");
  });

  it("another entry applied at an index", () => {
    const { checks, follower } = calm();
    const forged = raft((state) => ({ durable: rewritten(state, 2, 9), appliedIndex: 1 }));
    forge(checks, follower, forged);
    expect(
      forge(
        checks,
        follower,
        raft(() => ({ appliedIndex: 2 })),
      ),
    ).toContain("raft_state_machine_safety");
  });

  it.each([
    raft(({ commitIndex }) => ({ commitIndex: commitIndex - 1, appliedIndex: commitIndex - 1 })),
    raft(({ appliedIndex }) => ({ appliedIndex: appliedIndex - 1 })),
    raft(({ commitIndex }) => ({ appliedIndex: commitIndex + 1 })),
    raft(({ commitIndex }) => ({ commitIndex: commitIndex + 1000 })),
  ])("an index that goes back, or ahead of the one it must follow (%#)", (forged) => {
    const { checks, follower } = calm();
    expect(forge(checks, follower, forged)).toContain("raft_index_order");
  });

  it("a committed entry removed", () => {
    const { checks, follower } = calm();
    const forged = raft((state) => ({ durable: rewritten(state, 2, 9) }));
    expect(forge(checks, follower, forged)).toContain("raft_no_truncation_below_commit");
  });

  it("a change of members while the last one is not committed", () => {
    const { checks, leader } = calm();
    const changing = (ahead: number) =>
      raft(({ commitIndex }) => ({ configurationIndex: commitIndex + ahead }));
    expect(forge(checks, leader, changing(1))).toEqual([]);
    expect(forge(checks, leader, changing(2))).toEqual(["raft_one_pending_configuration"]);
  });

  it("a log that is never compacted", () => {
    const { checks, follower } = calm();
    const forged = raft(({ config }) => ({
      config: { ...config, snapshotEntries: 1, keptEntries: 0, uncommittedEntriesMax: 1 },
    }));
    expect(forge(checks, follower, forged)).toEqual(["raft_memory_is_bounded"]);
  });

  it("a command performed twice", () => {
    const { checks, follower } = calm();
    const forged = (server: ConsensusState): ConsensusState => ({
      ...server,
      raft: { ...server.raft },
      replicated: { ...server.replicated, performed: server.replicated.performed + 1 },
    });
    expect(forge(checks, follower, forged)).toEqual(["raft_exactly_once"]);
  });
});

describe("a checker that is told only of the news it names", () => {
  const toldOfAll = RAFT_CHECKERS.map(
    (checker): Checker => ({
      ...checker,
      create(world) {
        const running = checker.create(world);
        return Object.assign(running, {
          subscriptions: running.subscriptions?.map((subscription) => ({
            ...subscription,
            changeBits: ALL_CHANGES,
          })),
        });
      },
    }),
  );

  it.each(RAFT_BUG_CASES)(
    "finds $seededBug at the same event as one that is told of all",
    ({ seededBug, seed }) => {
      const both: Checks[] = [];
      runStorm(seed, [seededBug], (storm) => {
        both.push(
          createChecks(RAFT_CHECKERS, { nodes: storm.nodes }),
          createChecks(toldOfAll, { nodes: storm.nodes }),
        );
        return {
          afterEvent(node) {
            for (const checks of both) checks.afterEvent(node);
          },
          isOver: () => both.some(({ firstViolation }) => firstViolation !== undefined),
        };
      });
      expect(both[0]?.firstViolation).toBeDefined();
      expect(both[0]?.firstViolation).toEqual(both[1]?.firstViolation);
    },
  );
});
