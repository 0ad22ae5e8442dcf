/** What a user can change in the economy. Parsers load this file for every scenario, so it imports only names. */

import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { spaced } from "#beam/world/faults/phrase-words.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import {
  AUCTION_MANAGER,
  BID_PERCENT_MAX,
  CONDUCTS,
  type Conduct,
  ECONOMY,
  MECHANISM_IDS,
  type MechanismId,
  RULES,
  type Venue,
} from "./names.ts";
import type { Settings } from "./rules/state.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_auction: { readonly rule: string };
    set_exchange: { readonly rule: string };
    set_procurement: { readonly rule: string };
    set_bid: { readonly percent: number };
    set_conduct: { readonly conduct: string };
    set_mechanism: { readonly mechanism: string; readonly enforcement: string };
    start_deviation: { readonly mechanism: string };
    end_deviation: { readonly mechanism: string };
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

function deviationAction(kind: "start_deviation" | "end_deviation", verb: string, what: string): ActionSpec {
  return defineAction({
    ...toManager,
    kind,
    title: `Make an agent ${verb} a mechanism`,
    what,
    target: "agent",
    fields: [choiceField("mechanism", "Mechanism", MECHANISM_IDS)],
    phrases: [{ words: `make {target} ${verb} {mechanism}` }],
    whySkipped: whyNoAgent,
    apply(world, { target: agent, mechanism }, inputSeq) {
      const command = { kind: "deviate", agent, mechanism, deviates: kind === "start_deviation" };
      if (isAgentName(agent)) manager.send(world, [ECONOMY, command], inputSeq);
    },
    narration: { en: ({ mechanism }, who, target) => `${who} made ${target} ${verb} ${spaced(mechanism)}` },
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
    phrases: [{ words: "make {target} bid {percent}% of its value" }],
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
  defineAction({
    ...toManager,
    kind: "set_mechanism",
    title: "Turn an incentive mechanism on or off",
    what: "With a mechanism off, the business that it protects goes on under a naive rule.",
    target: "world",
    fields: [
      choiceField("mechanism", "Mechanism", ["all", ...MECHANISM_IDS]),
      choiceField("enforcement", "State", ["on", "off"]),
    ],
    phrases: [{ words: "turn {mechanism} incentives {enforcement}" }],
    apply(world, { mechanism, enforcement }, inputSeq) {
      const ids = mechanism === "all" ? MECHANISM_IDS : [mechanism as MechanismId];
      configure(world, { mechanisms: Object.fromEntries(ids.map((id) => [id, enforcement])) }, inputSeq);
    },
    narration: {
      en: ({ mechanism, enforcement }, who) => `${who} turned ${spaced(mechanism)} incentives ${enforcement}`,
    },
  }),
  deviationAction(
    "start_deviation",
    "deviate from",
    "The agent cheats in the way that this mechanism is against.",
  ),
  deviationAction("end_deviation", "comply with", "The agent stops cheating against this mechanism."),
];
