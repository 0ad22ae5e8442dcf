/** English sentences for the events of Raft. */

import type { EventMessages } from "../../../engine/world/messages.ts";

export const CONSENSUS_MESSAGES: EventMessages = {
  "raft.pre_vote_started": {
    novice: "{node} has heard nothing from a leader for a while and asks whether it could become one.",
    operator: "{node} starts a pre-vote in term {term}: no leader heard for an election timeout.",
  },
  "raft.election_started": {
    importance: 2,
    novice: "{node} wants to lead and asks the others for their votes.",
    operator: "{node} stands for election in term {term}.",
  },
  "raft.leader_elected": {
    importance: 3,
    novice: "{node} now leads: most nodes voted for it, and decisions go through it.",
    operator:
      "{node} is the leader of term {term}, elected with {votes:vote|votes}[ after {waitedUs} without a word from a leader].",
  },
  "raft.stepped_down": {
    importance: 3,
    novice: {
      by: "reason",
      cases: {
        no_quorum_contact:
          "{node} no longer leads: it does not hear from most of the nodes any more, so it may decide nothing.",
        higher_term: "{node} no longer leads: it has heard of a newer election.",
        newer_leader: "{node} no longer leads: it has heard of a newer leader.",
        removed: "{node} no longer leads: it does not belong to the group any more.",
      },
      otherwise: "{node} no longer leads.",
    },
    operator: {
      by: "reason",
      cases: {
        no_quorum_contact: "{node} stopped leading: it no longer hears a majority.",
        higher_term: "{node} stopped leading: it met a newer term.",
        newer_leader: "{node} stopped leading: it heard from a newer leader.",
        removed: "{node} stopped leading: the configuration no longer has it.",
      },
      otherwise: "{node} stopped leading: {reason}.",
    },
  },
  "raft.committed": {
    novice:
      "{node} knows that most nodes have written down {entries:more entry|more entries}: what they say is safe for good.",
    operator: "{node} learned that its log is committed up to index {index} in term {term}.",
  },
  "raft.snapshot_taken": {
    novice: "{node} keeps the result of all it has carried out, so that it can forget the old entries.",
    operator: "{node} took a snapshot up to log entry {index} and compacted its log.",
  },
  "raft.snapshot_installed": {
    novice: "{node} goes on from a saved result instead of carrying out every old entry again.",
    operator: "{node} goes on from a snapshot up to log entry {index} of term {term}.",
  },
  "raft.entry_applied": {
    novice: "{node} carries out one of the agreed entries.",
    operator: "{node} applied log entry {index} of term {term}.",
  },
};
