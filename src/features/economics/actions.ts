/** What a user can change in the economy. Parsers load this file for every scenario, so it imports only names. */

import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "../../engine/world/faults/action-spec.ts";
import { spaced } from "../../engine/world/faults/phrase-words.ts";
import { requestsTo } from "../../engine/world/faults/request-action.ts";
import {
  AUCTION_MANAGER,
  BID_PERCENT_MAX,
  CONDUCTS,
  type Conduct,
  ECONOMY,
  RULES,
  type Venue,
} from "./names.ts";
import type { Settings } from "./rules/state.ts";

declare module "../../engine/world/faults/action.ts" {
  interface ActionsByKind {
    set_auction: { readonly rule: string };
    set_exchange: { readonly rule: string };
    set_procurement: { readonly rule: string };
    set_bid: { readonly percent: number };
    set_conduct: { readonly conduct: string };
  }
}

const manager = requestsTo({ server: AUCTION_MANAGER }, "an auction manager");

function configure(world: Affected, changes: Partial<Settings>, inputSeq: number): void {
  manager.send(world, [ECONOMY, { kind: "configure", changes }], inputSeq);
}

/** A skipped action is still applied, so its effect has to make the same test. */
function whyNoAgent(world: Affected, { target }: { readonly target: string }): string | undefined {
  return isAgentName(target)
    ? manager.action.whySkipped(world)
    : `${target} is not an agent's name, such as agent_01`;
}

function isAgentName(name: string): boolean {
  return /^agent_(0[1-9]|[1-9]\d{1,2})$/.test(name);
}

const toManager = { family: "load", role: "order", ...manager.action } as const;

function ruleAction(venue: Venue, title: string, verb: string): ActionSpec {
  return defineAction({
    ...toManager,
    kind: `set_${venue}`,
    title,
    what: `The economy will ${verb} by this rule from the next round on.`,
    target: "world",
    fields: [choiceField("rule", "Rule", Object.keys(RULES[venue]))],
    phrases: [{ words: `${verb} by {rule}` }],
    apply: (world, { rule }, inputSeq) => configure(world, { [venue]: rule }, inputSeq),
    narration: { en: ({ rule }, who) => `${who} chose to ${verb} by ${spaced(rule)}` },
  });
}

export const ACTIONS: readonly ActionSpec[] = [
  ruleAction("auction", "Change the auction of slots", "auction slots"),
  ruleAction("exchange", "Change the resale market", "resell slots"),
  ruleAction("procurement", "Change the auction of audits", "buy audits"),
  defineAction({
    ...toManager,
    kind: "set_bid",
    title: "Change a bidding strategy",
    what: "The agent bids this share of its measured value: 100% is truthful, less shades and more overbids.",
    target: "agent",
    fields: [numberField("percent", "Bid", [0, 200, BID_PERCENT_MAX], { unit: "%", whole: true })],
    phrases: [{ words: "make {target} bid {percent} % of its value" }],
    whySkipped: whyNoAgent,
    apply(world, { target, percent }, inputSeq) {
      if (isAgentName(target)) configure(world, { bidPercent: { [target]: percent } }, inputSeq);
    },
    narration: { en: ({ percent }, who, target) => `${who} made ${target} bid ${percent}% of its value` },
  }),
  defineAction({
    ...toManager,
    kind: "set_conduct",
    title: "Change an agent's conduct",
    what: "In the marketplace the agent is honest, overstates its model, or makes wash trades to raise a seller's rating.",
    target: "agent",
    fields: [choiceField("conduct", "Conduct", Object.keys(CONDUCTS))],
    phrases: [{ words: "give {target} the conduct {conduct}" }],
    whySkipped: whyNoAgent,
    apply(world, { target, conduct }, inputSeq) {
      if (isAgentName(target)) configure(world, { conduct: { [target]: conduct as Conduct } }, inputSeq);
    },
    narration: { en: ({ conduct }, who, target) => `${who} gave ${target} the conduct “${spaced(conduct)}”` },
  }),
];
