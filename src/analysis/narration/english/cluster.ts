/** English sentences for the events of the cluster services: failure detection, membership, election, placement, locks and barriers. */

import type { DeclaredMessages } from "#beam/world/messages.ts";
import { numberOf } from "../facts.ts";

export const CLUSTER_MESSAGES: DeclaredMessages = {
  "detector.suspected": {
    novice: "{node} has heard nothing from {peer:node} for {silenceUs} and suspects that it has failed.",
    operator: "{node} suspects {peer:node}: no heartbeat for {silenceUs}, suspicion level {level}.",
  },
  "detector.trusted": {
    novice: "{node} hears from {peer:node} again and no longer suspects it.",
    operator: "{node} trusts {peer:node} again after {suspectedUs} of suspicion.",
  },
  "membership.joined": {
    // Whoever was taken for dead comes back in a later incarnation; the first one is the start of the cluster.
    importance: (event) => (numberOf(event, "incarnation") > 1 ? 2 : undefined),
    novice: {
      by: "incarnation",
      cases: { "1": "{node} learns that {member:node} has joined the cluster." },
      otherwise: "{node} learns that {member:node} is alive and has rejoined.",
    },
    operator: "{node} adds {member:node} to its member list, incarnation {incarnation}.",
  },
  "membership.suspected": {
    importance: 2,
    novice:
      "{member:node} did not answer {node}, directly or through other nodes. It has a short time to show that it is alive.",
    operator: "{node} suspects member {member:node} in incarnation {incarnation}.",
  },
  "membership.refuted": {
    importance: 2,
    novice: "{member:node} has shown {node} that it is alive: the suspicion was wrong.",
    operator:
      "{node} drops its suspicion of {member:node}, refuted with incarnation {incarnation}[ after {suspectedUs}].",
  },
  "membership.died": {
    importance: 3,
    novice: "{node} declares {member:node} dead: it did not respond in time.",
    operator: "{node} declares {member:node} dead in incarnation {incarnation}.",
  },
  "membership.left": {
    importance: 2,
    novice: "{member:node} has told {node} that it is leaving the cluster.",
    operator: "{node} knows that {member:node} has left, incarnation {incarnation}.",
  },
  "election.leader_elected": {
    importance: 3,
    novice: "The election service has made {node} the leader.",
    operator:
      "{node} is the elected leader of term {term}[ after {waitedUs} without one], protocol {protocol}.",
  },
  "election.leader_followed": {
    novice: "{node} has learnt that {leader:node} is the leader, and follows it.",
    operator: "{node} follows {leader:node} in term {term}, protocol {protocol}.",
  },
  "election.leader_lost": {
    importance: 2,
    novice: "{node} has lost its leader and is looking for a new one.",
    operator: "{node} has lost its leader {leader:node} of term {term}, protocol {protocol}.",
  },
  "election.resigned": {
    importance: 3,
    novice: "{node} has resigned as leader; another node will take over.",
    operator: "{node} resigned as leader of term {term}, protocol {protocol}.",
  },
  "placement.copy_started": {
    importance: 2,
    novice: "{id} now runs on {node}.",
    operator: "{id} started on {node}[, with fencing token {epoch}].",
  },
  "placement.copy_stopped": {
    importance: 2,
    novice: "{id} no longer runs on {node}.",
    operator: "{id} on {node} exited with reason {reason}.",
  },
  "placement.lease_gained": {
    novice: "{node} is in contact with a majority, so it may take on work.",
    operator: "{node} holds a lease and may take on work.",
  },
  "placement.lease_lost": {
    importance: 3,
    novice: {
      by: "cause",
      cases: { fenced: "{node} learns that its work was moved, and stops its stale copies." },
      otherwise: "{node} has lost contact with the majority, so it stops its share of the work.",
    },
    operator: "{node} lost its lease ({cause})[ and killed {copies:instance|instances}].",
  },
  "placement.node_lost": {
    importance: 3,
    novice: "The cluster has not heard from {member:node} for too long, and moves its work to other nodes.",
    operator: "{member:node} is declared lost, and its work fails over to other nodes.",
  },
  "placement.child_given_up": {
    importance: 3,
    novice: "{id} has failed on several nodes in a row and will not be restarted.",
    operator: "{id} is abandoned after {moves:failover|failovers}.",
  },
  "lock.acquired": {
    importance: 2,
    novice: "{node} now holds the lock {lock}; all others wait.",
    operator: "On {node}, {pid} holds {lock} with fencing token {token}.",
  },
  "lock.lost": {
    importance: 3,
    novice: "{node} was unreachable for too long and has lost the lock {lock}.",
    operator: "On {node}, {pid} lost {lock}, token {token}: the lease expired.",
  },
  "lock.freed": {
    novice: "{node} learns that the lock {lock} was released or has expired.",
    operator: "{node} learns that token {token} of {lock} is no longer valid, cause {cause}.",
  },
  "barrier.opened": {
    importance: 2,
    novice: "All {parties} have reached the barrier and continue together.",
    operator: "Barrier {barrier} released {parties} participants.",
  },
  "barrier.broken": {
    importance: 3,
    novice: "A participant of the barrier is missing[; {waiting:other|others} stopped waiting].",
    operator: "Barrier {barrier} is broken[: {waiting:participant|participants} stopped waiting].",
  },
  "shared_data.recovered": {
    novice: "{node} has restored its shared data from disk.",
    operator: "{node} restored {items:CRDT|CRDTs} from disk as actor {actor}.",
  },
};
