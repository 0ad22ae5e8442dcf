/**
 * Seeded bugs of Raft: what each breaks, which checker finds it, and the seed of a short run with random crashes, partitions and
 * message loss that exposes it.
 */

import type { RaftBug } from "#foundation/consensus/raft-config.ts";

export interface BugCase {
  readonly seededBug: RaftBug;
  /** Id of the checker that names the broken rule best; others may find it too. */
  readonly checker: string;
  /** The seed of the random-fault run that finds it. */
  readonly seed: number;
  readonly description: string;
}

/** Every seeded bug of the module, in the order in which the protocol would meet them. */
export const RAFT_BUG_CASES: readonly BugCase[] = [
  {
    seededBug: "raft_small_quorum",
    checker: "raft_election_safety",
    seed: 47,
    description: "The quorum is one server too small, for both elections and commits.",
  },
  {
    seededBug: "raft_vote_lost_on_restart",
    checker: "raft_one_vote",
    seed: 5,
    description: "A server does not persist its vote, so it can vote twice in a term after a restart.",
  },
  {
    seededBug: "raft_vote_ignores_log",
    checker: "raft_vote_freshness",
    seed: 47,
    description: "A vote is granted without comparing the logs.",
  },
  {
    seededBug: "raft_commit_without_quorum",
    checker: "raft_commit_durable",
    seed: 15,
    description: "A leader commits an entry as soon as it is in its own log.",
  },
  {
    seededBug: "raft_no_consistency_check",
    checker: "raft_log_matching",
    seed: 47,
    description: "A follower appends entries without the AppendEntries consistency check.",
  },
  {
    seededBug: "raft_old_term_append_accepted",
    checker: "raft_no_truncation_below_commit",
    seed: 198,
    description: "A follower accepts entries from the leader of an old term.",
  },
  {
    seededBug: "raft_conflict_keeps_tail",
    checker: "raft_log_matching",
    seed: 1,
    description: "A conflicting entry is replaced, but the entries after it are not truncated.",
  },
  {
    seededBug: "raft_double_apply_on_retry",
    checker: "raft_exactly_once",
    seed: 29,
    description: "Client sessions are ignored: a retried command is applied twice.",
  },
  {
    seededBug: "raft_snapshot_without_sessions",
    checker: "raft_snapshot_fidelity",
    seed: 2,
    description: "Snapshots omit client sessions: a command applied before a snapshot may be applied again.",
  },
  {
    seededBug: "raft_snapshot_not_applied",
    checker: "raft_exactly_once",
    seed: 2,
    description: "A follower installs the leader's snapshot in its log, but not in its state machine.",
  },
];
