/**
 * Commands to a market: change the auction rule, shade an agent's bids, change a trader's strategy.
 *
 * Parsers load this file for every scenario, so it imports only names and types from the model.
 */

import { serverModuleOf, serverStateOf } from "../../engine/otp/index.ts";
import {
  type ActionSpec,
  choiceField,
  defineAction,
  numberField,
} from "../../engine/world/faults/action-spec.ts";
import { spaced } from "../../engine/world/faults/phrase-words.ts";
import { checkProcess, sendToProcess } from "../../engine/world/faults/process-target.ts";
import type { AuctioneerState } from "./auction/auctioneer.ts";
import { AUCTIONEER, BIDDER } from "./auction/names.ts";
import { PACKAGE_RULES, RULES, rulesLike } from "./auction/rule-names.ts";
import { STRATEGIES, TRADER } from "./exchange/names.ts";

declare module "../../engine/world/faults/action.ts" {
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
    title: "Another rule",
    what: "From the next round on the auctioneer gives its units out by this rule.",
    fields: [choiceField("rule", "Rule", [...RULES, ...PACKAGE_RULES])],
    phrases: [{ words: "let {target} sell by {rule}" }],
    whySkipped: checkProcess((process, { target, rule }) => {
      const server = serverStateOf(process);
      if (server?.module !== AUCTIONEER) return `${target} does not sell anything`;
      const rules: readonly string[] = rulesLike((server.state as unknown as AuctioneerState).rule);
      return rules.includes(rule) ? undefined : `${target} sells by one of: ${rules.join(", ")}`;
    }),
    apply: sendToProcess(({ kind, rule }) => [kind, rule]),
    narration: {
      en: ({ rule }, who, target) => `${who} gave ${target} another rule: ${spaced(rule)}`,
      de: ({ rule }, who, target) => `${who} ${target} eine andere Regel gegeben: ${spaced(rule)}`,
    },
  }),
  defineAction({
    kind: "shade_bids",
    family: "load",
    role: "order",
    target: "process",
    title: "Lie",
    what: "An agent says from now on that its jobs are worth so much less than they are; 0: the truth.",
    fields: [numberField("percent", "Less by", [0, 20, 99], { unit: "%", whole: true })],
    phrases: [{ words: "let {target} bid {percent} % below the truth" }],
    whySkipped: checkProcess((process, { target }) =>
      serverModuleOf(process) === BIDDER ? undefined : `${target} does not bid for anything`,
    ),
    apply: sendToProcess(({ kind, percent }) => [kind, percent]),
    narration: {
      en: ({ percent }, who, target) => `${who} let ${target} bid ${percent} % below the truth`,
      de: ({ percent }, who, target) => `${who} ${target} ${percent} % unter der Wahrheit bieten lassen`,
    },
  }),
  defineAction({
    kind: "set_strategy",
    family: "load",
    role: "order",
    target: "process",
    title: "Another strategy",
    what: "From now on a trader names prices at random, or learns them from what others trade at.",
    fields: [choiceField("strategy", "Strategy", STRATEGIES)],
    phrases: [{ words: "let {target} trade by {strategy}" }],
    whySkipped: checkProcess((process, { target }) =>
      serverModuleOf(process) === TRADER ? undefined : `${target} does not trade`,
    ),
    apply: sendToProcess(({ kind, strategy }) => [kind, strategy]),
    narration: {
      en: ({ strategy }, who, target) => `${who} let ${target} trade by ${spaced(strategy)}`,
      de: ({ strategy }, who, target) => `${who} ${target} nach ${spaced(strategy)} handeln lassen`,
    },
  }),
];
