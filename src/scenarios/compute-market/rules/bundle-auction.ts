/**
 * The combinatorial auction of compute slots and data batches, which a task needs together. An agent wins at most one of its
 * bundles. The winners have the highest total bid, and each pays what the others lose by its presence (VCG).
 *
 * An agent bids for a slot and a batch, for two of each, and for two slots and one batch, in which case its second task repeats
 * the first one's examples. A federated round brings its own data, so there only the slots count.
 */

import { sum } from "#beam/numeric/index.ts";
import { apportion } from "./apportion.ts";
import type { Bundle } from "./state.ts";

export type Supply = Pick<Bundle, "slots" | "data">;
export type BundleAward = { readonly bundle: Bundle | null; readonly payment: number };

type Bids = readonly (readonly Bundle[])[];
type Worth = (bundle: Bundle) => number;

/** The payments take time of the fourth power of this number, so more bidders are divided into pools. */
const POOL_BIDDERS_MAX = 16;

/** Data is the scarcer resource, so some slots can only repeat a batch. */
export function supplyOf(slots: number): Supply {
  return { slots, data: Math.max(1, Math.floor(0.75 * slots)) };
}

/** Exact winner determination: a knapsack with two capacities, by dynamic programming. Among equals the first bidders win. */
function winnersOf(bids: Bids, supply: Supply, worth: Worth): readonly (Bundle | null)[] {
  const capacity = (of: keyof Supply): number =>
    Math.min(supply[of], sum(bids.map((own) => Math.max(0, ...own.map((bundle) => bundle[of])))));
  const [slotsMax, dataMax] = [capacity("slots"), capacity("data")];
  const cell = (slots: number, data: number): number => slots * (dataMax + 1) + data;
  // `best[i]` has the highest total that the bidders from `i` on can reach, for each remaining supply.
  const best = [new Float64Array(cell(slotsMax, dataMax) + 1)];
  const totalWith = (rest: Float64Array, bundle: Bundle, slots: number, data: number): number =>
    bundle.slots > slots || bundle.data > data
      ? -1
      : worth(bundle) + (rest[cell(slots - bundle.slots, data - bundle.data)] as number);
  for (const own of bids.toReversed()) {
    const rest = best[0] as Float64Array;
    const totals = rest.map((without, at) => {
      const [slots, data] = [Math.floor(at / (dataMax + 1)), at % (dataMax + 1)];
      return own.reduce((most, bundle) => Math.max(most, totalWith(rest, bundle, slots, data)), without);
    });
    best.unshift(totals);
  }
  let [slots, data] = [slotsMax, dataMax];
  return bids.map((own, i) => {
    const total = best[i]?.[cell(slots, data)];
    const won = own.find((bundle) => totalWith(best[i + 1] as Float64Array, bundle, slots, data) === total);
    [slots, data] = [slots - (won?.slots ?? 0), data - (won?.data ?? 0)];
    return won ?? null;
  });
}

function totalOf(won: readonly (Bundle | null)[], worth: Worth): number {
  return sum(won.map((bundle) => (bundle === null ? 0 : worth(bundle))));
}

/** Each pool has its share of the supply. Bids do not influence the division, so truthful bidding stays optimal. */
function inPools<T>(
  bids: Bids,
  supply: Supply,
  sell: (bids: Bids, supply: Supply) => readonly T[],
): readonly T[] {
  const count = Math.min(supply.data, Math.ceil(bids.length / POOL_BIDDERS_MAX));
  const edge = (pool: number): number => Math.floor((pool * bids.length) / count);
  const pools = Array.from({ length: count }, (_, pool) => bids.slice(edge(pool), edge(pool + 1)));
  const sizes = pools.map(({ length }) => length);
  const [slots, data] = [apportion(supply.slots, sizes), apportion(supply.data, sizes)];
  return pools.flatMap((pool, i) => sell(pool, { slots: slots[i] as number, data: data[i] as number }));
}

/** `reserve` is per slot. */
export function sellBundles(all: Bids, wholeSupply: Supply, reserve: number): readonly BundleAward[] {
  const worth: Worth = ({ bid, slots }) => bid - reserve * slots;
  const eligible = all.map((own) => own.filter((bundle) => worth(bundle) >= 0));
  return inPools(eligible, wholeSupply, (bids, supply) => {
    const won = winnersOf(bids, supply, worth);
    return won.map((bundle, i) => {
      if (bundle === null) return { bundle, payment: 0 };
      const without = totalOf(winnersOf(bids.with(i, []), supply, worth), worth);
      return { bundle, payment: without - totalOf(won.with(i, null), worth) + reserve * bundle.slots };
    });
  });
}

/** The highest total of true values that this auction could have reached. */
export function optimalValue(all: Bids, wholeSupply: Supply): number {
  const worth: Worth = ({ value }) => value;
  return totalOf(
    inPools(all, wholeSupply, (bids, supply) => winnersOf(bids, supply, worth)),
    worth,
  );
}
