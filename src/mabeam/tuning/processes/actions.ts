/** An operator's actions on interests. They go through the Raft log, which refuses an unknown interest or agent. */

import {
  type ActionSpec,
  type Affected,
  defineAction,
  type FieldSpec,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { INTERESTS, type InterestOrder, TUNER } from "../model/index.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    move_to_interest: { readonly interest: ProposalValue };
    set_limit: { readonly interest: ProposalValue; readonly limit: number };
    remove_limit: { readonly interest: ProposalValue };
  }
}

const tuner = requestsTo({ server: TUNER }, "a tuning server");

const INTEREST: FieldSpec = {
  name: "interest",
  title: "Interest",
  unit: "",
  type: { is: "value" },
  isOptional: false,
  initial: "headroom",
};
const LIMIT: FieldSpec = {
  ...{ name: "limit", title: "Limit", unit: "", isOptional: false, initial: 10 },
  type: { is: "number", min: -1e12, max: 1e12, isWhole: false },
};

const toTuner = {
  ...({ family: "load", role: "order", samples: [] } as const),
  ...tuner.action,
};

function request(world: Affected, order: InterestOrder, inputSeq: number): void {
  tuner.send(world, [INTERESTS, order], inputSeq);
}

export const INTEREST_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toTuner,
    kind: "move_to_interest",
    title: "Move an agent to another interest",
    what: "From now on the agent searches and votes for this interest.",
    target: "agent",
    fields: [INTEREST],
    phrases: [{ words: "let {target} speak for {interest}" }],
    aliases: [{ words: "move {target} to the interest {interest}" }],
    apply: (world, { target, interest }, inputSeq) =>
      request(world, { kind: "move", agent: target, interest: String(interest) }, inputSeq),
    narration: { en: ({ interest }, who, target) => `${who} let ${target} speak for ${interest}` },
  }),
  defineAction({
    ...toTuner,
    kind: "set_limit",
    title: "Change the limit of an interest",
    what: "A change that would take the interest past this value is vetoed, unless it improves a missed service-level objective.",
    target: "world",
    fields: [INTEREST, LIMIT],
    phrases: [{ words: "set the limit of {interest} to {limit}" }],
    aliases: [{ words: "limit {interest} to {limit}" }],
    apply: (world, { interest, limit }, inputSeq) =>
      request(world, { kind: "limit", interest: String(interest), limit }, inputSeq),
    narration: { en: ({ interest, limit }, who) => `${who} set the limit of ${interest} to ${limit}` },
  }),
  defineAction({
    ...toTuner,
    kind: "remove_limit",
    title: "Remove the limit of an interest",
    what: "The interest keeps its votes, and loses its veto.",
    target: "world",
    fields: [INTEREST],
    phrases: [{ words: "remove the limit of {interest}" }],
    apply: (world, { interest }, inputSeq) =>
      request(world, { kind: "limit", interest: String(interest), limit: null }, inputSeq),
    narration: { en: ({ interest }, who) => `${who} removed the limit of ${interest}` },
  }),
];
