/** Domain events about variables. Each is emitted once, by the node that is leader when it applies the entry. */

import type { EventsOf, Term } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const VARIABLE_EVENTS = {
  "variables.proposal_opened": {
    description: "a change of a variable has been proposed and its electorate frozen",
    importance: 3,
    measurements: ["number", "electors", "index"],
    metadata: ["proposal", "variable", "value", "baseValue", "proposer"],
  },
  "variables.vote_cast": {
    description: "an agent's vote has been counted",
    importance: 1,
    measurements: ["number", "score", "index"],
    metadata: ["proposal", "agent", "decision", "reason"],
  },
  "variables.proposal_decided": {
    description: "the votes have accepted or rejected a proposal, or it was closed without a decision",
    importance: 3,
    measurements: ["number", "accepts", "rejects", "abstentions", "electors", "index"],
    metadata: ["proposal", "variable", "value", "state"],
  },
  "variables.activated": {
    description: "an accepted value has become the next version of its variable",
    importance: 3,
    measurements: ["version", "number", "index"],
    metadata: ["proposal", "variable", "value"],
  },
  "variables.settled": {
    description: "every agent that is up uses the version",
    importance: 2,
    measurements: ["version", "number", "acks", "index"],
    metadata: ["proposal", "variable", "value"],
  },
  "variables.rolled_back": {
    description:
      "an earlier value has become the next version, because a probation failed or an operator wanted it",
    importance: 3,
    measurements: ["version", "restored", "number", "index"],
    metadata: ["proposal", "variable", "value", "reason"],
  },
  "variables.frozen": {
    description: "an operator allows no new proposals on a variable, or allows them again",
    importance: 3,
    measurements: ["index"],
    metadata: ["variable", "state"],
  },
  "variables.order_refused": {
    description: "an operator's order about a variable could not be carried out",
    importance: 3,
    measurements: [],
    metadata: ["variable", "order", "reason"],
  },
  "variables.proposal_refused": {
    description: "a proposal was refused before anybody was asked",
    importance: 2,
    measurements: [],
    metadata: ["variable", "value", "proposer", "reason"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

/** `variables.settled` lists the versions of several variables as text. */
type Types = { version: Term; report: number | undefined; metric: number | undefined };

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof VARIABLE_EVENTS, Types> {}
}
