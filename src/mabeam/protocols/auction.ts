/**
 * A sealed-bid auction between changing and keeping the values: the pivotal (Clarke) mechanism. Each agent bids what its
 * side is worth to it, and the side with the larger sum wins, however few agents are on it. With safeguards the bids are
 * capped (`bid-caps.ts`).
 */

import type { Blocking, Context } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { cappedBids, toleratedLiars } from "./bid-caps.ts";
import { SKIPS_BID_CAPS } from "./bugs.ts";
import { type Ballot, valuesOf } from "./messages.ts";
import { type Answers, ballotsOf, GRACE_US, poll } from "./poll.ts";
import { hasSafeguards } from "./safeguards.ts";
import type { Conclusion, Session } from "./session.ts";

export type AuctionResult = {
  readonly protocol: "auction";
  /** In millionths of a nat. A positive amount is for the change, a negative one against it. */
  readonly bids: readonly { readonly agent: string; readonly amount: number; readonly tax: number }[];
  /** With caps: how many liars they allow for, and what each agent wanted to bid. No tax is levied then. */
  readonly caps?: { readonly tolerated: number; readonly wanted: readonly number[] };
};

/** One nat. Without a limit, one diverged measurement would outbid everybody. */
const BID_MAX = 1_000_000;

/** How long an auction with caps waits beyond a majority for bids that could turn it: longer than an agent that is delayed. */
const DECISIVE_GRACE_US = 2_500_000;

export function* auction(ctx: Context, session: Session): Blocking<Conclusion<AuctionResult>> {
  const values = valuesOf(session.proposal);
  const electors = session.agents.length;
  const isCapped = hasSafeguards(ctx);
  const decisiveUs = Math.max(GRACE_US, Math.min(DECISIVE_GRACE_US, Math.floor(session.leftUs() / 4)));
  const answers = yield* poll(ctx, session, {
    label: "Sealed bids",
    kinds: ["call for bids", "bid"],
    candidates: () => [values],
    graceUs: (given) => (isCapped && couldTurn(given, electors) ? decisiveUs : GRACE_US),
  });
  const ballots = ballotsOf(answers);
  const wanted = ballots.map(bidOf);
  const amounts = isCapped && !ctx.hasDefect(SKIPS_BID_CAPS) ? cappedBids(wanted, electors) : wanted;
  const taxes = isCapped ? [] : clarkeTaxes(amounts);
  const bids = ballots.map(({ agent }, at) => ({ agent, amount: amounts[at] ?? 0, tax: taxes[at] ?? 0 }));
  const caps = isCapped && { caps: { tolerated: toleratedLiars(electors), wanted } };
  const result = { protocol: "auction", bids, ...caps } as const;
  return { verdict: verdictByBids(result), values, ballots, result };
}

/** Whether the verdict depends on the bids that are missing. */
function couldTurn(answers: Answers, electors: number): boolean {
  const known = ballotsOf(answers).map(bidOf);
  const passesWith = (amount: number): boolean =>
    sum(cappedBids([...known, ...new Array<number>(electors - known.length).fill(amount)], electors)) > 0;
  return passesWith(BID_MAX) !== passesWith(-BID_MAX);
}

export function verdictByBids({ bids }: AuctionResult): Conclusion["verdict"] {
  return sum(bids.map(({ amount }) => amount)) > 0 ? "accepted" : "rejected";
}

/** How far the measured gain is from the least that the agent would vote for. */
function bidOf(ballot: Ballot): number {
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
