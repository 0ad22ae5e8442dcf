/**
 * The auctioneer: each second it calls for bids, clears the round, has the ledger record it, and announces the result.
 *
 * Invariants
 * - Units are awarded only after payment; a round that the ledger does not record in time is void.
 * - Late and missing bids are ignored.
 * - Incoming messages are validated.
 */

import {
  type Blocking,
  type Context,
  emit,
  isDamaged,
  isTagged,
  type Process,
  type Term,
} from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import {
  call,
  defineServer,
  type NoreplyResult,
  noreply,
  serverStateOf,
  started,
  tryCall,
} from "#beam/otp/index.ts";
import type { MarketCall } from "./bidder.ts";
import type { Accounts } from "./book.ts";
import { CHARGES_WANTED, OVERSELLS } from "./bugs.ts";
import { turn } from "./clock.ts";
import { observeClosed } from "./history.ts";
import { VALUE_MAX } from "./jobs.ts";
import type { Booked, Receipt, Settled } from "./ledger.ts";
import { AUCTIONEER, LEDGER } from "./names.ts";
import {
  type ClosedRound,
  closeRound,
  type Lot,
  type OpenRound,
  openRound,
  unitsWon,
  withAnswer,
  withBid,
} from "./round.ts";
import { isPackageRule, isRule, type Rule, rulesLike } from "./rule-names.ts";
import {
  BIDDING_US,
  LEDGER_PATIENCE_US,
  LEDGER_QUESTIONS,
  nextRound,
  PRICE_US,
  roundAt,
  VALID_US,
} from "./timetable.ts";

export type AuctioneerPlan = {
  readonly rule: Rule;
  readonly lot: Lot;
  readonly seats: readonly Seat[];
};

export type AuctioneerState = AuctioneerPlan & {
  /** The balances that the ledger last reported. */
  readonly accounts: Accounts;
  readonly open: OpenRound | null;
  readonly closed: ClosedRound | null;
};

export const auctioneerModule = defineServer<AuctioneerState>(AUCTIONEER, {
  init(ctx, { rule, lot, seats }: AuctioneerPlan) {
    const saved = ctx.diskGet(AUCTIONEER);
    const kept = !isDamaged(saved) && isRule(saved) ? saved : rule;
    const state = { rule: kept, lot, seats, accounts: {}, open: null, closed: null };
    return started(state, { continue: "recall" });
  },
  /** The previous auctioneer may have crashed between posting a round and announcing it. */
  *handleContinue(ctx, _recall, state) {
    const { accounts, receipt } = (yield* call(ctx, LEDGER, ["recall"])) as Booked;
    const now = roundAt(ctx.now());
    if (receipt?.round === now) tell(ctx, state.seats, receipt);
    openLater(ctx, now);
    return noreply(changed(state, { accounts }));
  },
  handleCast(_ctx, message: Term, state) {
    const { open, seats } = state;
    if (open === null || !Array.isArray(message) || message[1] !== open.round) return noreply(state);
    const [kind, , name, said, wanted] = message as readonly Term[];
    const seat = seats.find((one) => one.name === name);
    if (seat === undefined) return noreply(state);
    if (kind === "bid") return noreply(changed(state, { open: withBid(open, seat.name, said) }));
    if (kind !== "wants") return noreply(state);
    return noreply(changed(state, { open: withAnswer(open, seat.name, said, wanted) }));
  },
  handleInfo(ctx, message, state) {
    if (isTagged(message, "open")) return noreply(begin(ctx, state, message[1] as number));
    if (isTagged(message, "time")) return timeIsUp(ctx, state, message[1] as number);
    if (isTagged(message, "set_rule") && isRule(message[1])) return noreply(withRule(ctx, state, message[1]));
    return noreply(state);
  },
});

type Next = NoreplyResult<AuctioneerState>;

function openLater(ctx: Context, after: number): void {
  const { round, inUs } = nextRound(ctx.now(), after);
  ctx.sendAfter(inUs, ctx.self, ["open", round]);
}

function begin(ctx: Context, state: AuctioneerState, round: number): AuctioneerState {
  openLater(ctx, round);
  const open = openRound(round, state.rule, state.lot, VALUE_MAX);
  if (open.clock !== null) callPrice(ctx, state, open);
  else {
    const { rule } = state;
    callAll(ctx, state, isPackageRule(rule) ? ["call_bids", round, rule] : ["call_bids", round]);
    ctx.sendAfter(BIDDING_US, ctx.self, ["time", round]);
  }
  return changed(state, { open });
}

function callPrice(ctx: Context, state: AuctioneerState, { round, clock }: OpenRound): void {
  callAll(ctx, state, ["call_price", round, clock?.price ?? 0]);
  ctx.sendAfter(PRICE_US, ctx.self, ["time", round]);
}

function callAll(ctx: Context, { seats }: AuctioneerState, message: MarketCall): void {
  for (const seat of seats) ctx.cast(seat, message);
}

/** A sealed-bid round ends here. A clock auction either ends or calls its next price. */
function timeIsUp(ctx: Context, state: AuctioneerState, round: number): Next | Blocking<Next> {
  const { open } = state;
  if (open?.round !== round) return noreply(state);
  if (open.clock === null) return end(ctx, state, open);
  const { clock, isOver } = turn(open.clock);
  const next = { round, rule: open.rule, bids: open.bids, clock };
  if (isOver) return end(ctx, state, next);
  callPrice(ctx, state, next);
  return noreply(changed(state, { open: next }));
}

function* end(ctx: Context, state: AuctioneerState, open: OpenRound): Blocking<Next> {
  const closed = clear(ctx, open, state.lot, state.accounts);
  const { round, rule, awards } = closed;
  const settled = yield* settle(ctx, closed);
  if ("refused" in settled) {
    const reason = settled.refused;
    emit(ctx, "market.round_void", { round, reason });
    const voided = { ...closed, voidReason: reason };
    observeClosed(ctx, voided);
    return noreply(changed(state, { open: null, closed: voided }));
  }
  observeClosed(ctx, closed);
  if (settled.receipt !== null) tell(ctx, state.seats, settled.receipt);
  const sold = sum(unitsWon(closed));
  const revenue = awards.reduce((sum, { payment }) => sum + payment, 0);
  emit(ctx, "market.round_settled", { round, rule, sold, revenue });
  return noreply(changed(state, { accounts: settled.accounts, open: null, closed }));
}

/** Changes the rule, effective from the next round. */
function withRule(ctx: Context, state: AuctioneerState, rule: Rule): AuctioneerState {
  if (!rulesLike(state.rule).includes(rule)) return state;
  ctx.diskPut(AUCTIONEER, rule);
  emit(ctx, "market.rule_changed", { rule });
  return changed(state, { rule });
}

type Change = Partial<Pick<AuctioneerState, "rule" | "accounts" | "open" | "closed">>;

function changed(
  { rule, lot, seats, accounts, open, closed }: AuctioneerState,
  change: Change,
): AuctioneerState {
  return {
    rule: change.rule ?? rule,
    lot,
    seats,
    accounts: change.accounts ?? accounts,
    open: change.open === undefined ? open : change.open,
    closed: change.closed ?? closed,
  };
}

/** Reads the auctioneer's state, without a message. */
export function readAuctioneer(process: Process): AuctioneerState | undefined {
  const server = serverStateOf(process);
  return server?.module === AUCTIONEER ? (server.state as unknown as AuctioneerState) : undefined;
}

// Settles a round: clears it, posts it to the ledger and announces it.
//
// Invariant: the announcement matches the ledger, which posts a round once however often it is asked.

/** An agent and the node it runs on. */
export type Seat = { readonly name: string; readonly node: number };

/** Computes the allocation and payments. The auctioneer's seeded bugs take effect here. */
function clear(ctx: Context, open: OpenRound, lot: Lot, accounts: Accounts): ClosedRound {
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
function* settle(ctx: Context, { round, bidders, awards }: ClosedRound): Blocking<Settled> {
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
function tell(ctx: Context, seats: readonly Seat[], { round, awards }: Receipt): void {
  for (const { agent, units, payment } of awards) {
    const seat = seats.find(({ name }) => name === agent);
    if (seat !== undefined) ctx.cast(seat, ["result", round, units, payment]);
  }
}
