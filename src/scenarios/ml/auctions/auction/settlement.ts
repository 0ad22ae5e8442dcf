/**
 * Settles a round: clears it, posts it to the ledger and announces it.
 *
 * Invariant: the announcement matches the ledger, which posts a round once however often it is asked.
 */

import type { Blocking, Context } from "../../../../engine/kernel/index.ts";
import { tryCall } from "../../../../engine/otp/index.ts";
import type { Accounts } from "./book.ts";
import { CHARGES_WANTED, OVERSELLS } from "./bugs.ts";
import type { Receipt, Settled } from "./ledger.ts";
import { LEDGER } from "./names.ts";
import { type ClosedRound, closeRound, type Lot, type OpenRound } from "./round.ts";
import { LEDGER_PATIENCE_US, LEDGER_QUESTIONS, VALID_US } from "./timetable.ts";

/** An agent and the node it runs on. */
export type Seat = { readonly name: string; readonly node: number };

/** Computes the allocation and payments. The auctioneer's seeded bugs take effect here. */
export function clear(ctx: Context, open: OpenRound, lot: Lot, accounts: Accounts): ClosedRound {
  const { supply, reserve } = lot;
  const counted = ctx.hasDefect(OVERSELLS) ? supply + 1 : supply;
  const closed = closeRound(open, { supply: counted, reserve }, accounts);
  const { price, demands } = closed;
  const awards =
    ctx.hasDefect(CHARGES_WANTED) && price !== null
      ? closed.awards.map(({ units }, i) => ({
          units,
          payment: units === 0 ? 0 : price * (demands[i]?.length ?? 0),
        }))
      : closed.awards;
  return { ...closed, supply, awards };
}

/** Posts the round to the ledger. Returns the new balances, or the reason why the round is void. */
export function* settle(ctx: Context, { round, bidders, awards }: ClosedRound): Blocking<Settled> {
  const receipt: Receipt = {
    round,
    awards: awards.map(({ units, payment }, i) => ({ agent: bidders[i] as string, units, payment })),
  };
  const untilUs = ctx.now() + VALID_US;
  for (let asked = 0; asked < LEDGER_QUESTIONS; asked++) {
    const answer = yield* tryCall(ctx, LEDGER, ["settle", receipt, untilUs], LEDGER_PATIENCE_US);
    if (answer.ok) return answer.value as Settled;
  }
  return { refused: "no_answer" };
}

/** Sends each bidder its units and its payment. */
export function tell(ctx: Context, seats: readonly Seat[], { round, awards }: Receipt): void {
  for (const { agent, units, payment } of awards) {
    const seat = seats.find(({ name }) => name === agent);
    if (seat !== undefined) ctx.cast(seat, ["result", round, units, payment]);
  }
}
