/**
 * Revises one side of a trader's resting orders to fit its jobs and target price, and cancels any that would now lose money.
 *
 * Invariant: no limit order is a loss when placed. A market order may be, if the price has moved.
 */

import type { Context } from "../../../../engine/kernel/index.ts";
import { VALUE_MAX } from "../auction/index.ts";
import type { Account, Letter, NewOrder, Tick } from "./messages.ts";
import type { Order } from "./order-book.ts";
import { concede, type Hopes, type Intent, priceOf, type Strategy } from "./strategies.ts";
import { demandAt, type Workload } from "./workload.ts";

/** The maximum size of an order. A trader that wants more places another. */
const UNITS_MAX = 5;

export type Thinking = {
  readonly name: string;
  readonly strategy: Strategy;
  readonly hopes: Hopes;
  readonly tick: Tick;
  readonly workload: Workload;
  /** The number of the trader's latest request. */
  readonly written: number;
};

/** Decides the trader's next request, which is null if its orders need no change. */
export function reconsider(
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
