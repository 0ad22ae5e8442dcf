/** Domain events of the consensus servers; `raft.entry_applied` comes for every entry on every server. */

import type { EventsOf } from "#beam/kernel/index.ts";

/** Emitted with `ctx.emit`. Importance ranges from 3 (shown to everyone) to 1 (detail). Times are in µs. */
export const RAFT_EVENTS = {
  "raft.pre_vote_started": {
    description:
      "A server has heard no leader for an election timeout and asks whether it could win an election.",
    importance: 2,
    measurements: ["term"],
  },
  "raft.election_started": {
    description: "A server starts a term as candidate and votes for itself.",
    importance: 3,
    measurements: ["term"],
  },
  "raft.leader_elected": {
    description: "A candidate has the votes of a quorum. waitedUs: since it last heard a leader.",
    importance: 3,
    measurements: ["term", "votes", "waitedUs"],
  },
  "raft.stepped_down": {
    description: "A leader stops leading: a newer term, another leader, or no contact to a quorum.",
    importance: 3,
    measurements: ["term", "reason"],
  },
  "raft.committed": {
    description: "A server has learned that entries up to index are committed.",
    importance: 2,
    measurements: ["index", "term", "entries"],
  },
  "raft.snapshot_taken": {
    description: "A server lets a snapshot of its state stand for the entries up to index.",
    importance: 1,
    measurements: ["index", "term"],
  },
  "raft.snapshot_installed": {
    description:
      "A server goes on from a snapshot: its own after a restart, or the leader's when it was far behind.",
    importance: 2,
    measurements: ["index", "term"],
  },
  "raft.entry_applied": {
    description: "A server has applied one entry.",
    importance: 1,
    measurements: ["index", "term"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof RAFT_EVENTS, { reason: string }> {}
}
