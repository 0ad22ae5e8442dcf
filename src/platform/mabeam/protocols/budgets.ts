/**
 * An all-pay auction from budgets, settled where the Raft log applies its result. A bid counts up to its agent's budget. It
 * is paid whether it wins or loses, in equal shares to the other bidders. So an agent that bids like the others keeps its
 * budget, and one that has spent it can bid only what the others bid on average.
 *
 * Invariant: the budgets add up to `INITIAL_BUDGET` for each agent that has one, and none is negative.
 */

import type { ConcludeCommand, VariablesState } from "../variables/index.ts";
import { type AuctionResult, BID_MAX, bidOf, verdictByBids } from "./auction.ts";
import { BURNS_REMAINDER, IGNORES_BUDGET } from "./bugs.ts";

/** Enough for one highest bid. A budget belongs to an agent's name, so a restart does not renew it. */
export const INITIAL_BUDGET = BID_MAX;

export function settleAuction(
  state: VariablesState,
  command: ConcludeCommand,
  hasDefect: (id: string) => boolean,
): { readonly state: VariablesState; readonly command: ConcludeCommand } {
  const balances = new Map(Object.entries(state.budgets ?? {}));
  const bidders = command.votes.map((ballot) => {
    const before = balances.get(ballot.agent) ?? INITIAL_BUDGET;
    return { agent: ballot.agent, wanted: Math.round(bidOf(ballot)), before, after: before };
  });
  const bids = bidders.map(({ agent, wanted, before }) => {
    const amount = hasDefect(IGNORES_BUDGET) ? wanted : Math.max(0 - before, Math.min(wanted, before));
    return { agent, amount, tax: 0 };
  });
  const result: AuctionResult = { protocol: "auction", bids, budgets: bidders };
  const verdict = verdictByBids(result);
  const payees = payeesAmong(bidders, verdict);
  for (const [at, payer] of bidders.entries()) {
    const others = payees.filter((payee) => payee !== payer);
    const payment = Math.abs(bids[at]?.amount ?? 0);
    const remainder = hasDefect(BURNS_REMAINDER) ? 0 : payment % others.length;
    if (others.length > 0) payer.after -= payment;
    for (const [rank, payee] of others.entries())
      payee.after += Math.floor(payment / others.length) + Number(rank < remainder);
  }
  for (const { agent, after } of bidders) balances.set(agent, after);
  return {
    state: { ...state, budgets: Object.fromEntries(balances) },
    command: { ...command, verdict, result },
  };
}

/** A minority that outbids the majority gets no share. Nor does an agent that abstains, or it would gather all budgets in a long run. */
function payeesAmong<Bidder extends { readonly wanted: number }>(
  bidders: readonly Bidder[],
  verdict: ConcludeCommand["verdict"],
): readonly Bidder[] {
  const bidding = bidders.filter(({ wanted }) => wanted !== 0);
  const losers = bidding.filter(({ wanted }) => wanted > 0 !== (verdict === "accepted"));
  return 2 * losers.length > bidding.length ? losers : bidding;
}
