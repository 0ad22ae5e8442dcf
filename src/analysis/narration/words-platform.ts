/** Words for the domain events of the agents and variables, of the town and of the letters. */

import type { AGENT_EVENTS } from "../../platform/mabeam/agents/index.ts";
import type { VARIABLE_EVENTS } from "../../platform/mabeam/variables/index.ts";
import type { Words, WordsOf } from "./words.ts";

export const AGENT_WORDS = {
  "agent.started": {
    novice: "{agent} on {node} is ready to learn.",
    operator: "{agent} on {node} started, incarnation {incarnation}[, after {restarts:restart|restarts}].",
  },
  "agent.failed": {
    told: 2,
    novice: "{agent} on {node} has crashed.",
    operator: "{agent} on {node} failed: {reason}.",
  },
  "agent.stopped": {
    novice: "{agent} on {node} has finished in good order.",
    operator: "{agent} on {node} stopped with {reason}.",
  },
  "agent.restored": {
    told: 2,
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
    told: 1,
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
} as const satisfies WordsOf<typeof AGENT_EVENTS>;

export const VARIABLE_WORDS = {
  "variables.proposal_opened": {
    told: 2,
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
    told: 1,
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
    told: 3,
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
    told: 2,
    novice: "{variable} is {value} now; every agent adopts it.",
    operator: "{variable} is {value} from version {version} on.",
  },
  "variables.health_reported": {
    novice: "{agent} says how it gets on with the new value of {variable}.",
    operator:
      "{agent} reports a loss {metric:nats} above its best with the new {variable} (report {report}).",
  },
  "variables.rolled_back": {
    told: 3,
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
    told: 2,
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
    told: 2,
    novice: "That was not possible: {reason}.",
    operator: "The order to {order} {variable} was refused: {reason}.",
  },
  "variables.settled": {
    told: 2,
    novice: "Every agent uses what was agreed: {settings}.",
    operator: "Every agent has switched to {settings} (proposal {number}).",
  },
  "variables.proposal_refused": {
    novice: "The suggestion {settings} was turned down before anybody was asked.",
    operator: "The proposal {settings} was refused: {reason}.",
  },
} as const satisfies WordsOf<typeof VARIABLE_EVENTS>;

export const TOWN_WORDS: Readonly<Record<string, Words>> = {
  "town.built": {
    told: 3,
    novice: "The town on {node} is built: {residents} people live in it.",
    operator: "The town on {node} is built: {districts} districts, {residents} residents.",
  },
  "town.rumour_started": {
    told: 2,
    novice: "Somebody in the town on {node} starts a rumour.",
    operator: "On {node}, rumour {rumour} starts in {houses:house|houses}.",
  },
  "search.improved": {
    told: 2,
    novice: {
      by: "lossPercent",
      cases: { 0: "The team “{team}” has found a value as good as the best there is." },
      otherwise:
        "The team “{team}” has found a better value; it is still {lossPercent} % worse than the best.",
    },
    operator: "Team {team} is within {lossPercent} % of the optimum after {trials:trial|trials}.",
  },
  "trainer.change_agreed": {
    told: 3,
    novice: "Most of them know the new {variable}, {value}: from one agreed moment on all use it.",
    operator: "A majority has {variable} = {value} in its log; it holds from {fromUs} on.",
  },
  "trainer.change_refused": {
    told: 3,
    novice: "Too few answer to agree on a new {variable}. Nobody changes anything.",
    operator: "{variable} = {value} was not agreed upon: {reason}. {node} will ask again.",
  },
  "trainer.switched": {
    told: 2,
    novice: "{node} now learns with a {variable} of {value}.",
    operator: "{node} trains with {variable} = {value} from here on.",
  },
  "letter.sent": {
    told: 2,
    novice: "{node} writes to {peer}.",
    operator: "{node} sends letter {letter} to {peer}; its clock shows {wall} µs.",
  },
  "letter.read": {
    told: 2,
    novice: "{node} reads what {peer} wrote.",
    operator: "{node} reads letter {letter} from {peer}; its clock shows {wall} µs.",
  },
};
