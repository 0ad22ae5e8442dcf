/** English sentences for the events of agents and their shared variables. */

import type { EventMessages } from "../../../engine/world/messages.ts";

export const AGENTS_MESSAGES: EventMessages = {
  "agent.started": {
    novice: "{agent} on {node} is ready to learn.",
    operator: "{agent} on {node} started, incarnation {incarnation}[, after {restarts:restart|restarts}].",
  },
  "agent.failed": {
    importance: 2,
    novice: "{agent} on {node} has crashed.",
    operator: "{agent} on {node} failed: {reason}.",
  },
  "agent.stopped": {
    novice: "{agent} on {node} has finished in good order.",
    operator: "{agent} on {node} stopped with {reason}.",
  },
  "agent.restored": {
    importance: 2,
    novice: "{agent} on {node} is back and has forgotten nothing it had learnt.",
    operator: "{agent} on {node} is back and goes on from its saved state.",
  },
  "agent.task_finished": {
    novice: "{agent} has practised a little more.",
    operator:
      "{agent} finished task {tasks}: {steps:step|steps}[, loss {loss}] at learning rate {learningRate}.",
  },
  "agent.diverged": {
    novice: "{agent} learnt in steps that were too large and went astray; it keeps what it knew before.",
    operator: "{agent} diverged at step {step} with learning rate {learningRate}; the model was kept.",
  },
  "agent.evaluated": {
    importance: 1,
    novice: "{agent} was tested: of digits it had never seen it read {accuracy:percent} correctly.",
    operator: "{agent} reads {accuracy:percent} of the held-out digits correctly.",
  },
  "agent.tried": {
    novice: "{agent} has tried another way of learning to see whether it is better.",
    operator: "{agent} tried learning rate {candidate}: {score:nats} better, verdict {verdict}.",
  },
  "agent.applied": {
    novice: "{agent} now uses the agreed value of {variable}, {value}.",
    operator: "{agent} switched to version {version} of {variable}, {value} (token {token}).",
  },
  "agent.save_refused": {
    novice: "{agent} wanted to save something out of date; the store kept the newer one.",
    operator: "A save of {agent} was refused: its incarnation {incarnation} is out of date.",
  },
  "variables.proposal_opened": {
    importance: 2,
    novice: {
      by: "proposer",
      cases: { person: "Somebody suggests {settings}; every agent now tries it on its own data." },
      otherwise: "{proposer} suggests {settings}; every agent now tries it on its own data.",
    },
    operator: {
      by: "proposer",
      cases: { person: "Proposal {number}, from outside: {settings}. The agents measure it." },
      otherwise: "Proposal {number}, by {proposer}: {settings}. The agents measure it.",
    },
  },
  "variables.vote_cast": {
    importance: 1,
    novice: {
      by: "decision",
      cases: {
        accept: "{agent} is for the suggestion: it works on its data.",
        reject: "{agent} is against the suggestion: it does not help on its data.",
      },
      otherwise: "{agent} keeps out of this vote.",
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
  "variables.proposal_decided": {
    importance: 3,
    novice: {
      by: "state",
      cases: {
        accepted: "The agents agree on {settings} ({accepts} for, {rejects} against).",
        rejected: "The agents say no to {settings} ({accepts} for, {rejects} against): nothing changes.",
      },
      otherwise: "The vote on {settings} ended without a decision: nothing changes.",
    },
    operator: {
      by: "state",
      cases: {
        accepted: "Proposal {number} is accepted: {settings} ({accepts} for, {rejects} against).",
        rejected: "Proposal {number} is rejected: {settings} ({accepts} for, {rejects} against).",
      },
      otherwise: "Proposal {number} has ended as {state}: {settings} ({accepts} for, {rejects} against).",
    },
  },
  "variables.activated": {
    importance: 2,
    novice: "{variable} is {value} now; every agent adopts it.",
    operator: "{variable} is {value} from version {version} on.",
  },
  "variables.health_reported": {
    novice: "{agent} says how it gets on with the new value of {variable}.",
    operator:
      "{agent} reports a loss {metric:nats} above its best with the new {variable} (report {report}).",
  },
  "variables.rolled_back": {
    importance: 3,
    novice: {
      by: "reason",
      cases: {
        guard:
          "The new value did harm: {complaints:agent|agents} learnt clearly worse with it, so {variable} is {value} again.",
      },
      otherwise: "Somebody took the last change back: {variable} is {value} again.",
    },
    operator: {
      by: "reason",
      cases: {
        guard:
          "The guard rolled {variable} back: {complaints:agent|agents} above the limit; version {version} restores {value} of version {restored}.",
      },
      otherwise:
        "An operator rolled {variable} back: version {version} restores {value} of version {restored}.",
    },
  },
  "variables.frozen": {
    importance: 2,
    novice: {
      by: "state",
      cases: { frozen: "{variable} stays as it is for now: nobody may suggest another value." },
      otherwise: "Suggestions for {variable} are welcome again.",
    },
    operator: {
      by: "state",
      cases: { frozen: "{variable} is frozen: new proposals are refused." },
      otherwise: "{variable} is released: proposals are taken again.",
    },
  },
  "variables.order_refused": {
    importance: 2,
    novice: "That was not possible: {reason}.",
    operator: "The order to {order} {variable} was refused: {reason}.",
  },
  "variables.settled": {
    importance: 2,
    novice: "Every agent uses what was agreed: {settings}.",
    operator: "Every agent has switched to {settings} (proposal {number}).",
  },
  "variables.proposal_refused": {
    novice: "The suggestion {settings} was turned down before anybody was asked.",
    operator: "The proposal {settings} was refused: {reason}.",
  },
};
