/**
 * Commands to a market: change the auction rule, shade an agent's bids, change a trader's strategy.
 *
 * Parsers load this file for every scenario, so it imports only names and types from the model.
 */

import { serverModuleOf, serverStateOf } from "#beam/otp/index.ts";
import { type ActionSpec, choiceField, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { spaced } from "#beam/world/faults/phrase-words.ts";
import { checkProcess, sendToProcess } from "#beam/world/faults/process-target.ts";
import type { AuctioneerState } from "./auction/auctioneer.ts";
import { AUCTIONEER, BIDDER } from "./auction/names.ts";
import { PACKAGE_RULES, RULES, rulesLike } from "./auction/rule-names.ts";
import { STRATEGIES, TRADER } from "./exchange/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    set_rule: { readonly rule: string };
    shade_bids: { readonly percent: number };
    set_strategy: { readonly strategy: string };
  }
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    kind: "set_rule",
    family: "load",
    role: "order",
    target: "process",
    title: "Change the auction rule",
    what: "The auctioneer allocates by this rule from the next round on.",
    fields: [choiceField("rule", "Rule", [...RULES, ...PACKAGE_RULES])],
    phrases: [{ words: "let {target} sell by {rule}" }],
    whySkipped: checkProcess((process, { target, rule }) => {
      const server = serverStateOf(process);
      if (server?.module !== AUCTIONEER) return `${target} is not an auctioneer`;
      const rules: readonly string[] = rulesLike((server.state as unknown as AuctioneerState).rule);
      return rules.includes(rule) ? undefined : `${target} supports these rules: ${rules.join(", ")}`;
    }),
    apply: sendToProcess(({ kind, rule }) => [kind, rule]),
    narration: { en: ({ rule }, who, target) => `${who} changed the rule of ${target} to ${spaced(rule)}` },
  }),
  defineAction({
    kind: "shade_bids",
    family: "load",
    role: "order",
    target: "process",
    title: "Shade bids",
    what: "The agent bids this percentage below its true values; 0 means truthful bidding.",
    fields: [numberField("percent", "Bid shading", [0, 20, 99], { unit: "%", whole: true })],
    phrases: [{ words: "let {target} bid {percent}% below the truth" }],
    whySkipped: checkProcess((process, { target }) =>
      serverModuleOf(process) === BIDDER ? undefined : `${target} is not a bidder`,
    ),
    apply: sendToProcess(({ kind, percent }) => [kind, percent]),
    narration: {
      en: ({ percent }, who, target) => `${who} made ${target} bid ${percent}% below its true values`,
    },
  }),
  defineAction({
    kind: "set_strategy",
    family: "load",
    role: "order",
    target: "process",
    title: "Change the trading strategy",
    what: "The trader quotes random prices (zero intelligence) or adapts them to recent trades (ZIP).",
    fields: [choiceField("strategy", "Strategy", STRATEGIES)],
    phrases: [{ words: "let {target} trade by {strategy}" }],
    whySkipped: checkProcess((process, { target }) =>
      serverModuleOf(process) === TRADER ? undefined : `${target} is not a trader`,
    ),
    apply: sendToProcess(({ kind, strategy }) => [kind, strategy]),
    narration: {
      en: ({ strategy }, who, target) => `${who} changed the strategy of ${target} to ${spaced(strategy)}`,
    },
  }),
];
