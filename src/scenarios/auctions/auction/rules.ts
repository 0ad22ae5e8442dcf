/** The mechanism behind the name of each rule. */

import type { ClockKind } from "./clock.ts";
import type { Mechanism } from "./mechanism.ts";
import { equalShare, firstCome } from "./mechanisms/free-rules.ts";
import { payAsBid, uniformPrice, vcg } from "./mechanisms/priced-rules.ts";
import type { Rule, UnitRule } from "./rule-names.ts";

export type SealedRule = Exclude<UnitRule, ClockKind>;

export const SEALED_RULES: Readonly<Record<SealedRule, Mechanism>> = {
  equal_share: equalShare,
  first_come: firstCome,
  pay_as_bid: payAsBid,
  uniform_price: uniformPrice,
  vcg,
};

export function isClock(rule: Rule): rule is ClockKind {
  return rule === "english" || rule === "dutch";
}

/** Rules that ask for no money. */
export function isFree(rule: Rule): boolean {
  return rule === "equal_share" || rule === "first_come";
}

/** The mechanism that settles a sale under this rule. */
export function mechanismOf(rule: UnitRule): Mechanism {
  if (rule === "english") return uniformPrice;
  return rule === "dutch" ? payAsBid : SEALED_RULES[rule];
}
