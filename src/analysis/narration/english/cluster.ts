/** English sentences for the events of the cluster services: failure detection, membership, election, placement, locks and barriers. */

import type { EventMessages } from "../../../engine/world/messages.ts";
import { numberOf } from "../facts.ts";

export const CLUSTER_MESSAGES: EventMessages = {
  "detector.suspected": {
    novice: "{node} has heard nothing from {peer:node} for {silenceUs} and begins to doubt that it lives.",
    operator: "{node} suspects {peer:node}: silent for {silenceUs}, level of suspicion {level}.",
  },
  "detector.trusted": {
    novice: "{node} hears {peer:node} again and trusts it as before.",
    operator: "{node} trusts {peer:node} again after {suspectedUs} of suspicion.",
  },
  "membership.joined": {
    // Whoever was taken for dead comes back in a later incarnation; the first one is the start of the cluster.
    importance: (event) => (numberOf(event, "incarnation") > 1 ? 2 : undefined),
    novice: {
      by: "incarnation",
      cases: { "1": "{node} learns that {member:node} belongs to the cluster." },
      otherwise: "{node} hears that {member:node} lives, and counts on it again.",
    },
    operator: "{node} counts {member:node} among the members, incarnation {incarnation}.",
  },
  "membership.suspected": {
    importance: 2,
    novice:
      "{member:node} did not answer {node}, nor anybody {node} asked. It has a little time to speak up.",
    operator: "{node} suspects member {member:node} in incarnation {incarnation}.",
  },
  "membership.refuted": {
    importance: 2,
    novice: "{member:node} has shown {node} that it lives: the suspicion was wrong.",
    operator:
      "{node} drops its suspicion of {member:node}, refuted with incarnation {incarnation}[ after {suspectedUs}].",
  },
  "membership.died": {
    importance: 3,
    novice: "{node} takes {member:node} for dead: it did not speak up in time.",
    operator: "{node} declares {member:node} dead in incarnation {incarnation}.",
  },
  "membership.left": {
    importance: 2,
    novice: "{member:node} has said goodbye to {node} and left the cluster.",
    operator: "{node} knows that {member:node} has left, incarnation {incarnation}.",
  },
  "election.leader_elected": {
    importance: 3,
    novice: "The election service has made {node} the leader.",
    operator:
      "{node} is the elected leader of term {term}[ after {waitedUs} without one], protocol {protocol}.",
  },
  "election.leader_followed": {
    novice: "{node} has learnt that {leader:node} leads, and follows it.",
    operator: "{node} follows {leader:node} in term {term}, protocol {protocol}.",
  },
  "election.leader_lost": {
    importance: 2,
    novice: "{node} no longer knows who leads and looks for a leader.",
    operator: "{node} has lost its leader {leader:node} of term {term}, protocol {protocol}.",
  },
  "election.resigned": {
    importance: 3,
    novice: "{node} has given up the lead of its own accord; another one will take over.",
    operator: "{node} resigned as leader of term {term}, protocol {protocol}.",
  },
  "placement.copy_started": {
    importance: 2,
    novice: "{id} now runs on {node}, and nowhere else.",
    operator: "{node} started a copy of {id}, epoch {epoch}.",
  },
  "placement.copy_stopped": {
    importance: 2,
    novice: "{id} no longer runs on {node}.",
    operator: "On {node}, the copy of {id} in epoch {epoch} ended with {reason}.",
  },
  "placement.lease_gained": {
    novice: "Most nodes have heard of {node}, so it may run jobs of the cluster.",
    operator: "{node} holds a lease for session {session} and may run copies.",
  },
  "placement.lease_lost": {
    importance: 3,
    novice: "{node} has lost touch with most of the others, so it may run no jobs for the cluster.",
    operator:
      "{node} lost the lease of session {session} ({cause}) and runs nothing for the cluster any more[; {copies:copy|copies} killed].",
  },
  "placement.node_lost": {
    importance: 3,
    novice: "The cluster agrees that {member:node} is lost; what ran there is started elsewhere.",
    operator: "{member:node} is lost: its session {session} has ended, and its children are placed anew.",
  },
  "placement.child_given_up": {
    importance: 3,
    novice: "{id} has failed on one node after the other; nobody starts it again.",
    operator: "{id} is given up after {moves:move|moves}.",
  },
  "lock.acquired": {
    importance: 2,
    novice: "{node} has its turn at the {lock} now; all others wait.",
    operator: "On {node}, {pid} holds {lock} with token {token}.",
  },
  "lock.lost": {
    importance: 3,
    novice: "{node} was out of touch for too long: its turn at the {lock} is over.",
    operator: "On {node}, {pid} lost {lock}, token {token}: the lease is over.",
  },
  "lock.freed": {
    novice: "{node} knows that a turn at the {lock} is over.",
    operator: "{node} knows that token {token} of {lock} is over, cause {cause}.",
  },
  "barrier.opened": {
    importance: 2,
    novice: "All {parties} have come, and go on together.",
    operator: "Barrier {barrier} opened for {parties}.",
  },
  "barrier.broken": {
    importance: 3,
    novice:
      "One of those who were to start together is missing[; {waiting:other|others} no longer wait for it].",
    operator: "Barrier {barrier} is broken[: {waiting:other|others} waited in vain].",
  },
  "shared_data.recovered": {
    novice: "{node} goes on counting where it was before.",
    operator: "{node} took up {items:shared item|shared items} from its disk as actor {actor}.",
  },
};
