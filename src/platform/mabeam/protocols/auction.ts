/**
 * A sealed-bid auction between changing and keeping the values: the pivotal (Clarke) mechanism. Each agent bids what its
 * side is worth to it, and the side with the larger sum wins, however few agents are on it. With safeguards, the Raft log
 * limits and charges the bids (`budgets.ts`).
 */

import type { Blocking, Context } from "../../../engine/kernel/index.ts";
import { sum } from "../../../engine/numeric/index.ts";
import { type Ballot, valuesOf } from "./messages.ts";
import { ballotsOf, poll } from "./poll.ts";
import type { Conclusion, Session } from "./session.ts";

export type AuctionResult = {
  readonly protocol: "auction";
  /** In millionths of a nat. A positive amount is for the change, a negative one against it. */
  readonly bids: readonly { readonly agent: string; readonly amount: number; readonly tax: number }[];
  /** With safeguards, for each bid: what its agent wanted to bid, and its budget before and after. No tax is levied then. */
  readonly budgets?: readonly {
    readonly agent: string;
    readonly wanted: number;
    readonly before: number;
    readonly after: number;
  }[];
};

/** One nat. Without a limit, one diverged measurement would outbid everybody. */
export const BID_MAX = 1_000_000;

export function* auction(ctx: Context, session: Session): Blocking<Conclusion<AuctionResult>> {
  const values = valuesOf(session.proposal);
  const answers = yield* poll(ctx, session, {
    label: "Sealed bids",
    kinds: ["call for bids", "bid"],
    candidates: () => [values],
  });
  const ballots = ballotsOf(answers);
  const amounts = ballots.map(bidOf);
  const taxes = clarkeTaxes(amounts);
  const bids = ballots.map(({ agent }, at) => ({ agent, amount: amounts[at] ?? 0, tax: taxes[at] ?? 0 }));
  const result = { protocol: "auction", bids } as const;
  return { verdict: verdictByBids(result), values, ballots, result };
}

/** With budgets, a tie goes to the side with more bidders, so that agents who have nothing left can still decide. */
export function verdictByBids({ bids, budgets = [] }: AuctionResult): Conclusion["verdict"] {
  const lead = sum(bids.map(({ amount }) => amount)) || sum(budgets.map(({ wanted }) => Math.sign(wanted)));
  return lead > 0 ? "accepted" : "rejected";
}

/** How far the measured gain is from the least that the agent would vote for. */
export function bidOf(ballot: Pick<Ballot, "decision" | "score"> & Partial<Ballot>): number {
  const { decision, score } = ballot;
  // The Raft log does not validate a ballot's margin.
  const margin = Number.isFinite(ballot.margin) ? Number(ballot.margin) : 0;
  const amount = Math.min(BID_MAX, Math.max(1, Math.abs(score - margin)));
  return decision === "abstain" ? 0 : decision === "accept" ? amount : -amount;
}

/** An agent whose bid turns the outcome owes what that costs the others. */
export function clarkeTaxes(amounts: readonly number[]): readonly number[] {
  const total = sum(amounts);
  return amounts.map((amount) => (total > 0 === total - amount > 0 ? 0 : Math.abs(total - amount)));
}
