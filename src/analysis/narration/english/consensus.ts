/** English sentences for the events of Raft. */

import type { DeclaredMessages } from "#beam/world/messages.ts";

export const CONSENSUS_MESSAGES: DeclaredMessages = {
  "raft.pre_vote_started": {
    novice: "{node} has not heard from a leader for a while and checks whether it could win an election.",
    operator: "{node} starts a pre-vote in term {term}: its election timeout expired.",
  },
  "raft.election_started": {
    importance: 2,
    novice: "{node} starts an election and asks the others for their votes.",
    operator: "{node} becomes a candidate in term {term}.",
  },
  "raft.leader_elected": {
    importance: 3,
    novice: "{node} is now the leader: a majority voted for it, and all writes go through it.",
    operator:
      "{node} became the leader of term {term}, elected as soon as it had {votes:vote|votes}[, after {waitedUs} without a heartbeat].",
  },
  "raft.stepped_down": {
    importance: 3,
    novice: {
      by: "reason",
      cases: {
        no_quorum_contact: "{node} is no longer the leader: it cannot reach a majority of the nodes.",
        higher_term: "{node} is no longer the leader: it has learnt of a newer election.",
        newer_leader: "{node} is no longer the leader: there is a newer one.",
        removed: "{node} is no longer the leader: it was removed from the cluster.",
        disk_refused: "{node} is no longer the leader: it cannot write to its disk.",
      },
      otherwise: "{node} is no longer the leader.",
    },
    operator: {
      by: "reason",
      cases: {
        no_quorum_contact: "{node} stepped down: it has now noticed that it cannot reach a quorum.",
        higher_term: "{node} stepped down: it saw a higher term.",
        newer_leader: "{node} stepped down: it heard from a newer leader.",
        removed: "{node} stepped down: it was removed from the configuration.",
        disk_refused: "{node} stepped down: its disk refused a write.",
      },
      otherwise: "{node} stepped down: {reason}.",
    },
  },
  "raft.committed": {
    novice:
      "{node} learns that a majority has stored {entries:more entry|more entries}: now committed, and safe from loss.",
    operator: "{node} advanced its commit index to {index} in term {term}.",
  },
  "raft.snapshot_taken": {
    novice: "{node} saves a snapshot of its state, so that it can discard old log entries.",
    operator: "{node} took a snapshot up to log entry {index} and compacted its log.",
  },
  "raft.snapshot_installed": {
    novice: "{node} loads a snapshot instead of replaying every old log entry.",
    operator: "{node} restored a snapshot up to log entry {index} of term {term}.",
  },
  "raft.entry_applied": {
    novice: "{node} applies a committed log entry.",
    operator: "{node} applied log entry {index} of term {term}.",
  },
};
