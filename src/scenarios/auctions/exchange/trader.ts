/**
 * A trader: buys or sells future GPU hours when its jobs or the prices change. It has one request outstanding and resends it
 * until answered, so no order is lost. The exchange holds its assets; it keeps only its jobs and gains.
 */

import { type Context, emit, isDamaged, isTagged, type Process, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { VALUE_MAX } from "../auction/index.ts";
import type { Account, Letter, NewOrder, Tick } from "./messages.ts";
import { TRADER } from "./names.ts";
import type { Order } from "./order-book.ts";
import {
  concede,
  drawBeyond,
  FIRST_HOPES,
  type Hopes,
  type Intent,
  learn,
  priceOf,
  type Strategy,
} from "./strategies.ts";
import { demandAt, drawWorkload, gainOf, periodAt, type Workload } from "./workload.ts";

export type TraderPlan = {
  readonly name: string;
  /** Where the matching engine is. */
  readonly exchange: { readonly name: string; readonly node: number };
  readonly strategy: Strategy;
};

type Remembered = {
  readonly strategy: Strategy;
  /** Null before it has heard from the exchange. */
  readonly workload: Workload | null;
  /** The trader's gain from trading over all finished periods, in credits. */
  readonly gained: number;
};

export type TraderState = Remembered & {
  readonly name: string;
  readonly exchange: TraderPlan["exchange"];
  readonly hopes: Hopes;
  /** The latest update received from the exchange. */
  readonly tick: Tick | null;
  /** The outstanding request, if any. */
  readonly letter: Letter | null;
  /**
   * The highest request number seen so far. It is kept separately because an update from the exchange may be stale. A request
   * that is in flight when the trader crashes may take the place of its next one.
   */
  readonly written: number;
};

/** The range of the pause between two decisions, in µs. */
const PAUSE_US = [60_000, 300_000] as const;

/** The maximum size of an order. A trader that wants more places another. */
const UNITS_MAX = 5;

type Thinking = {
  readonly name: string;
  readonly strategy: Strategy;
  readonly hopes: Hopes;
  readonly tick: Tick;
  readonly workload: Workload;
  /** The number of the trader's latest request. */
  readonly written: number;
};

/**
 * Revises one side of a trader's resting orders to fit its jobs and target price, and cancels any that would now lose money.
 *
 * Decides the trader's next request, which is null if its orders need no change.
 *
 * Invariant: no limit order is a loss when placed. A market order may be, if the price has moved.
 */
function reconsider(
  ctx: Context,
  { name, strategy, hopes: before, tick, workload, written }: Thinking,
): { readonly hopes: Hopes; readonly letter: Letter | null } {
  const { account, bid, ask } = tick;
  const { orders } = account;
  const intent = intentOf(ctx, workload, account);
  const { side } = intent;
  const isWaiting = orders.some((order) => order.side === side);
  const hopes = isWaiting ? concede(before, intent, side === "buy" ? ask : bid) : before;
  const price = priceOf(ctx, strategy, intent, hopes);
  const right = orders.filter(
    (order) =>
      order.units <= worthwhile(workload, account, order) && (order.side !== side || order.price === price),
  );
  const cancels = orders.filter((order) => !right.includes(order)).map(({ id }) => id);
  const units = Math.min(UNITS_MAX, worthwhile(workload, account, { side, price }));
  const isThere = units < 1 || right.some((order) => order.side === side);
  if (isThere && cancels.length === 0) return { hopes, letter: null };
  const order = isThere ? null : orderFor(strategy, tick, { side, price, units });
  return { hopes, letter: { trader: name, number: written + 1, cancels, order } };
}

/** Chooses at random between buying and selling, among the sides on which the trader has a reason to trade. */
function intentOf(ctx: Context, { jobs }: Workload, { units }: Account): Intent {
  const [next, last] = [jobs[units] ?? 0, jobs[units - 1] ?? 0];
  const buys = next > 0 && (units === 0 || last >= VALUE_MAX || ctx.drawBetween("side", 0, 1) === 0);
  return buys ? { side: "buy", limit: next } : { side: "sell", limit: Math.min(VALUE_MAX, last + 1) };
}

/** Units that are worth buying, or selling, at this price. */
function worthwhile(
  { jobs }: Workload,
  { units }: Account,
  { side, price }: Pick<Order, "side" | "price">,
): number {
  const missing = demandAt(jobs, price) - units;
  return side === "buy" ? missing : -missing;
}

/** If the book already offers the trader's target price, it takes it one unit at a time. */
function orderFor(
  strategy: Strategy,
  { bid, ask }: Tick,
  order: NewOrder & { readonly price: number },
): NewOrder {
  const { side, price } = order;
  const isOffered = side === "buy" ? ask !== null && ask <= price : bid !== null && bid >= price;
  return strategy === "zip" && isOffered ? { side, price: null, units: 1 } : order;
}

export const traderModule = defineServer<TraderState>(TRADER, {
  init(ctx, { name, exchange, strategy }: TraderPlan) {
    const saved = ctx.diskGet(name);
    const fresh: Remembered = { strategy, workload: null, gained: 0 };
    const known = saved === undefined || isDamaged(saved) ? fresh : (saved as Remembered);
    thinkLater(ctx);
    return started({ ...known, name, exchange, hopes: FIRST_HOPES, tick: null, letter: null, written: 0 });
  },
  handleCast(ctx, message: Term, state) {
    return noreply(isTagged(message, "tick") ? hear(ctx, state, message[1] as Tick) : state);
  },
  handleInfo(ctx, message, state) {
    if (isTagged(message, "set_strategy")) return noreply(withStrategy(ctx, state, message[1] as Strategy));
    if (!isTagged(message, "think")) return noreply(state);
    thinkLater(ctx);
    if (state.letter !== null) ctx.cast(state.exchange, ["letter", state.letter]);
    return noreply(state.letter === null ? think(ctx, upToDate(ctx, state)) : state);
  },
});

function thinkLater(ctx: Context): void {
  ctx.sendAfter(ctx.drawBetween("pause", ...PAUSE_US), ctx.self, ["think"]);
}

function hear(ctx: Context, state: TraderState, tick: Tick): TraderState {
  const { shout, account } = tick;
  const hopes = shout === null ? state.hopes : learn(state.hopes, shout, drawBeyond(ctx));
  const isAnswered = state.letter !== null && account.letter >= state.letter.number;
  const written = Math.max(state.written, account.letter);
  return upToDate(ctx, { ...state, hopes, tick, letter: isAnswered ? null : state.letter, written });
}

/** Draws new jobs if a new period has begun. */
function upToDate(ctx: Context, state: TraderState): TraderState {
  const { name, strategy, workload, tick } = state;
  if (tick === null || workload?.period === periodAt(ctx.now())) return state;
  const gained = state.gained + (workload === null ? 0 : gainOf(workload, tick.account));
  const next: Remembered = { strategy, workload: drawWorkload(ctx, name, tick.account), gained };
  ctx.diskPut(name, next);
  return { ...state, ...next };
}

function withStrategy(ctx: Context, state: TraderState, strategy: Strategy): TraderState {
  const { name, workload, gained } = state;
  emit(ctx, "exchange.strategy_changed", { trader: name, strategy });
  ctx.diskPut(name, { strategy, workload, gained });
  return { ...state, strategy };
}

function think(ctx: Context, state: TraderState): TraderState {
  const { name, exchange, tick, workload, strategy, hopes, written } = state;
  const greeting: Letter = { trader: name, number: 0, cancels: [], order: null };
  const next =
    tick === null || workload === null
      ? { hopes, letter: greeting }
      : reconsider(ctx, { name, strategy, hopes, tick, workload, written });
  if (next.letter !== null) ctx.cast(exchange, ["letter", next.letter]);
  return { ...state, ...next };
}

export function readTrader(process: Process): TraderState | undefined {
  const server = serverStateOf(process);
  return server?.module === TRADER ? (server.state as unknown as TraderState) : undefined;
}
