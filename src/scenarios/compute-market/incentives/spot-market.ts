/**
 * Dynamic pricing of spot slots, which are sold at a posted price after the auction. Scarce slots are rationed by lot among
 * the orders, so at a low fixed price it pays to order more than one needs. A price that follows excess demand ends that.
 */

import { createPrng } from "#beam/base/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { type Economy, traderOf, updateTrader } from "../rules/state.ts";
import { earn, isEnforced, type Participant, tryTransfer, withIncentives } from "./accounts.ts";
import type { SpotSale } from "./state.ts";

const ID = "dynamic_pricing";
const FIXED_PRICE = 100;
const PRICE_MIN = 10;
export const SPOT_PRICE_MAX = 10_000;
/** The largest change of the price in one round. */
const STEP_SHARE = 0.25;
const AUCTIONED_PER_SPOT_SLOT = 4;

function nextPrice(price: number, demand: number, supply: number): number {
  const excess = Math.min(1, (demand - supply) / supply);
  return Math.min(SPOT_PRICE_MAX, Math.max(PRICE_MIN, Math.round(price * (1 + STEP_SHARE * excess))));
}

/** Systematic sampling from a start that every replica derives from the round. */
function ration<T>(orders: readonly T[], supply: number, round: number): readonly T[] {
  if (orders.length <= supply) return orders;
  const start = createPrng(round, "spot").nextBelow(orders.length);
  return Array.from(
    { length: supply },
    (_, i) => orders[Math.floor((start + i * orders.length) / supply)] as T,
  );
}

/** `opening` is the state before this round, which tells how many slots an agent has got in it so far. */
export function runSpotMarket(
  before: Economy,
  opening: Economy,
  participants: readonly Participant[],
  bugs: Bugs,
): Economy {
  const isDynamic = isEnforced(before, ID);
  const { spotPrice } = before.incentives;
  const price = isDynamic ? spotPrice : FIXED_PRICE;
  const spotSupply = Math.ceil(before.settings.slots / AUCTIONED_PER_SPOT_SLOT);
  const heldBy = (economy: Economy, agent: string): number =>
    traderOf(economy, agent).slots - traderOf(opening, agent).slots;
  const orders = participants.flatMap(({ agent, values, requests }) =>
    requests.spotLimits
      .slice(heldBy(before, agent))
      .flatMap((limit) => (limit >= price ? [{ agent, values, limit }] : [])),
  );
  const served = bugs.includes(BUGS.oversellsSpot) ? orders : ration(orders, spotSupply, before.round);
  let economy = before;
  const spotSales: SpotSale[] = [];
  for (const { agent, values, limit } of served) {
    const paid = tryTransfer(economy, ID, agent, -price);
    if (paid === undefined) continue;
    const value = values[heldBy(paid, agent)] ?? 0;
    const issued = earn({ ...paid, slotsIssued: paid.slotsIssued + 1 }, ID, agent, { value });
    economy = updateTrader(issued, agent, ({ slots, surplus }) => ({
      slots: slots + 1,
      surplus: surplus + value - price,
    }));
    spotSales.push({ agent, limit, price });
  }
  const posted = isDynamic ? nextPrice(price, orders.length, spotSupply) : spotPrice;
  return withIncentives(economy, { spotSupply, spotSales, spotPrice: posted });
}
