/**
 * The auction in which the treasury buys an audit. The best score wins, and is paid the price at which it would tie
 * with the runner-up (Che 1993), so asking one's true cost is optimal.
 *
 * A reverse auction scores the price alone, which makes it a second-price auction. A multi-attribute auction adds
 * what reputation and speed are worth to the buyer.
 */

import { BUGS, type Bugs, type RuleOf } from "../names.ts";
import type { Procurement, Tender } from "./state.ts";

/** What an audit is worth to the treasury before those attributes, and so the reserve price. */
const AUDIT_VALUE = 2_000;
const CREDITS_PER_REPUTATION = 1_000;
const CREDITS_PER_MS = 1;

/** The buyer's gain in credits, if it paid the ask. */
export function tenderScore(
  rule: RuleOf<"procurement">,
  { ask, reputation, responseMs, risk }: Tender,
): number {
  const quality = Math.round(CREDITS_PER_REPUTATION * reputation - CREDITS_PER_MS * responseMs);
  return AUDIT_VALUE + (rule === "multi_attribute" ? quality : 0) - risk - ask;
}

/** Null if no tender is worth its ask. Among equals the first wins. */
export function procure(
  rule: RuleOf<"procurement">,
  tenders: readonly Tender[],
  bugs: Bugs,
): Procurement | null {
  const score = (tender: Tender): number => tenderScore(rule, tender);
  const ranked = tenders.filter((tender) => score(tender) >= 0).sort((a, b) => score(b) - score(a));
  const [best, second] = bugs.includes(BUGS.picksWorstTender) ? ranked.slice(-1) : ranked;
  if (best === undefined) return null;
  const price = best.ask + score(best) - (second === undefined ? 0 : score(second));
  return { rule, tenders, winner: best.agent, price };
}
