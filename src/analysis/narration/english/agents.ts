/** English sentences for the events of agents and their shared variables. */

import type { DeclaredMessages } from "#beam/world/messages.ts";

/** The platform supplies the states `by_rule` and `in_force`, which no event records. */
export const PROPOSAL_DECIDED = {
  importance: 3,
  novice: {
    by: "state",
    cases: {
      accepted: "{settings} is accepted[ with {accepts:vote|votes} for][ and {rejects} against].",
      rejected: "The agents reject {settings} ({accepts} for, {rejects} against): nothing changes.",
      in_force: "The agents vote to keep {settings}, which the controller has set.",
      by_rule: "{settings} is {verdict}: {rule}.",
    },
    otherwise: "The vote on {settings} ended without a decision: nothing changes.",
  },
  operator: {
    by: "state",
    cases: {
      accepted: "Proposal {number} is accepted: {settings}[, with {accepts} for][ and {rejects} against].",
      rejected: "Proposal {number} is rejected: {settings} ({accepts} for, {rejects} against).",
      in_force: "Proposal {number} is accepted: {settings}, which the controller has set.",
      by_rule: "Proposal {number} is {verdict}: {settings}, because {rule}.",
    },
    otherwise: "Proposal {number} has ended as {state}: {settings} ({accepts} for, {rejects} against).",
  },
} as const;

export const AGENTS_MESSAGES: DeclaredMessages = {
  "agent.started": {
    novice: "{agent} on {node} is ready to train.",
    operator: "{agent} on {node} started, incarnation {incarnation}[, after {restarts:restart|restarts}].",
  },
  "agent.failed": {
    importance: 2,
    novice: "{agent} on {node} has crashed.",
    operator: "{agent} on {node} failed: {reason}.",
  },
  "agent.stopped": {
    novice: "{agent} on {node} has stopped normally.",
    operator: "{agent} on {node} stopped with {reason}.",
  },
  "agent.restored": {
    importance: 2,
    novice: "{agent} on {node} has restarted with its trained model intact.",
    operator: "{agent} on {node} restarted from its saved state.",
  },
  "agent.task_finished": {
    novice: "{agent} has finished another round of training.",
    operator:
      "{agent} finished task {tasks}: {steps:step|steps}[, loss {loss}] at learning rate {learningRate}.",
  },
  "agent.diverged": {
    novice: "Training of {agent} diverged because its steps were too large; it keeps its previous model.",
    operator: "{agent} diverged at step {step} with learning rate {learningRate}; the model was kept.",
  },
  "agent.evaluated": {
    importance: 1,
    novice: "{agent} scored {accuracy:percent} on unseen examples.",
    operator: "{agent} has a validation score of {accuracy:percent}.",
  },
  "agent.applied": {
    novice: "{agent} now uses the agreed value of {variable:subject}, {value}.",
    operator: "{agent} switched to version {version} of {variable:subject}, {value} (token {token}).",
  },
  "agent.save_refused": {
    novice: "{agent} tried to save an outdated state; the store kept the newer one.",
    operator: "A write by {agent} was rejected: its incarnation {incarnation} is stale.",
  },
  "variables.proposal_opened": {
    importance: 2,
    novice: {
      by: "proposer",
      cases: { person: "A proposal for {settings} is opened[; {electors:agent|agents} may vote on it]." },
      otherwise: "{proposer} proposes {settings}[; {electors:agent|agents} may vote on it].",
    },
    operator: {
      by: "proposer",
      cases: {
        person: "Proposal {number}, on request: {settings}.[ {electors:agent|agents} may vote on it.]",
      },
      otherwise: "Proposal {number}, by {proposer}: {settings}.[ {electors:agent|agents} may vote on it.]",
    },
  },
  "variables.vote_cast": {
    importance: 1,
    novice: {
      by: "decision",
      cases: {
        accept: "{agent} votes for the proposal.",
        reject: "{agent} votes against the proposal.",
      },
      otherwise: "{agent} abstains from this vote.",
    },
    operator: {
      by: "decision",
      cases: {
        accept: "{agent} votes for proposal {number}.",
        reject: "{agent} votes against proposal {number}.",
      },
      otherwise: "{agent} abstains from the vote on proposal {number}.",
    },
  },
  "variables.proposal_decided": PROPOSAL_DECIDED,
  "variables.activated": {
    importance: 2,
    novice: "{variable:subject} is {value} now; every agent adopts it.",
    operator: "{variable:subject} is {value} from version {version} on.",
  },
  "variables.rolled_back": {
    importance: 3,
    novice: {
      by: "reason",
      cases: {
        probation: "The new value did harm and was rolled back: {variable:subject} is {value} again.",
        warning: "The guard undid the recent changes: {variable:subject} is {value} again.",
      },
      otherwise: "An operator rolled back the last change: {variable:subject} is {value} again.",
    },
    operator: {
      by: "reason",
      cases: {
        probation:
          "{variable:subject} was rolled back to {value} after its probation, as its version {version}.",
        warning:
          "The guard rolled {variable:subject} back: version {version} restores {value} of version {restored}.",
      },
      otherwise:
        "An operator rolled {variable:subject} back: version {version} restores {value} of version {restored}.",
    },
  },
  "variables.frozen": {
    importance: 2,
    novice: {
      by: "state",
      cases: { frozen: "{variable:subject} is frozen for now: no other value can be proposed." },
      otherwise: "New values for {variable:subject} can be proposed again.",
    },
    operator: {
      by: "state",
      cases: { frozen: "{variable:subject} is frozen: new proposals are refused." },
      otherwise: "{variable:subject} is unfrozen: new proposals are allowed again.",
    },
  },
  "variables.order_refused": {
    importance: 2,
    novice: "That was not possible: {reason}.",
    operator: "The request to {order} {variable:subject} was refused: {reason}.",
  },
  "variables.settled": {
    importance: 2,
    novice: "Every reachable agent keeps {settings}, as agreed.",
    operator: "Proposal {number} is complete: {settings} stays in force.",
  },
  "variables.proposal_refused": {
    novice: "The proposal for {settings} was refused without a vote.",
    operator: "The proposal for {settings} was refused: {reason}.",
  },
};
