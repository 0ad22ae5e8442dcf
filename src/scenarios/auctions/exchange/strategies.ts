/**
 * The traders' pricing strategies. Neither ever accepts a loss.
 *
 * - `zero_intelligence`: a random price that makes no loss (ZI-C: Gode and Sunder 1993, "Allocative Efficiency of Markets with
 *   Zero-Intelligence Traders").
 * - `zip`: keeps a target price and moves it towards the bids, asks and trades that it observes (after Cliff and Bruten 1997,
 *   "Zero is Not Enough"; here the target itself moves, not a margin on the limit price).
 */

import type { Context } from "#beam/kernel/index.ts";
import { VALUE_MAX } from "../auction/index.ts";
import type { Shout } from "./messages.ts";
import type { STRATEGIES } from "./names.ts";
import type { Side } from "./order-book.ts";

export type Strategy = (typeof STRATEGIES)[number];

/** The target prices for buying and for selling. */
export type Hopes = { readonly buy: number; readonly sell: number };

export const FIRST_HOPES: Hopes = { buy: VALUE_MAX / 4, sell: (3 * VALUE_MAX) / 4 };

/** The fraction of the distance to an observed price by which a target moves in one update. */
const LEARNING_RATE = 0.3;
const CONCESSION_RATE = 0.15;
/** The maximum number of credits by which a trader aims beyond an observed price. */
const BEYOND = 3;

/** To buy or to sell, and the worst price that is no loss. */
export type Intent = { readonly side: Side; readonly limit: number };

/** In whole credits. */
export function priceOf(ctx: Context, strategy: Strategy, { side, limit }: Intent, hopes: Hopes): number {
  if (strategy === "zero_intelligence") {
    const [low, high] = side === "buy" ? [1, limit] : [limit, VALUE_MAX];
    return ctx.drawBetween("random price", low, high);
  }
  const hoped = Math.max(1, Math.round(hopes[side]));
  return side === "buy" ? Math.min(limit, hoped) : Math.max(limit, hoped);
}

/** Updates the targets after an observed order: more ambitious if a better price was available, less so if others compete. */
export function learn(hopes: Hopes, { side, price, isTaken }: Shout, beyond: number): Hopes {
  const up = (hope: number) => hope + LEARNING_RATE * (price + beyond - hope);
  const down = (hope: number) => hope + LEARNING_RATE * (price - beyond - hope);
  const { buy, sell } = hopes;
  if (isTaken)
    return {
      buy: buy >= price ? down(buy) : side === "sell" ? up(buy) : buy,
      sell: sell <= price ? up(sell) : side === "buy" ? down(sell) : sell,
    };
  if (side === "buy") return buy <= price ? { buy: up(buy), sell } : hopes;
  return sell >= price ? { buy, sell: down(sell) } : hopes;
}

/** While its order is unfilled, a trader moves its target towards the opposite quote, or towards its limit if there is none. */
export function concede(hopes: Hopes, { side, limit }: Intent, offered: number | null): Hopes {
  const hope = hopes[side];
  const next = hope + CONCESSION_RATE * ((offered ?? limit) - hope);
  return side === "buy"
    ? { buy: Math.max(hope, next), sell: hopes.sell }
    : { buy: hopes.buy, sell: Math.min(hope, next) };
}

export function drawBeyond(ctx: Context): number {
  return ctx.drawBetween("beyond", 0, BEYOND);
}
