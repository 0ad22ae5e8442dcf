/** Sums the figures of the newest auction rounds that had the same rule and the same bid shading: those since the user's last change. */

import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import {
  type ClosedRound,
  isPackageRule,
  optimalWelfare,
  type PastRound,
  ROUNDS_KEPT,
  readPastRound,
  welfare,
} from "../auction/index.ts";
import type { MarketReading } from "../readings/market.ts";
import type { RoundTotal } from "./market-assigns.ts";
import { isWasted, passedOver, worthOfSale } from "./round-figures.ts";
import { bidsOf, salesOf, shadingOf, trueValues } from "./round-rows.ts";

const NOTHING = {
  worth: 0,
  optimum: 0,
  passedOver: 0,
  surplus: 0,
  truthfulSurplus: 0,
  hourByHour: 0,
  bundled: 0,
  wasted: 0,
};

type Figures = Readonly<typeof NOTHING>;

/** A view's cache of each round's figures. The newest round is not cached, because the bidders may not have received its result yet. */
export type KnownRounds = WeakMap<ClosedRound, Figures>;

function figuresOf({ closed, shaders, values }: PastRound): Figures {
  if (closed.voidReason !== null) return NOTHING;
  if (isPackageRule(closed.rule)) {
    const sales = salesOf(values, closed, closed.bidders);
    const [hourByHour = 0, bundled = 0] = sales.map(worthOfSale);
    return { ...NOTHING, hourByHour, bundled, wasted: sales[0]?.rows.filter(isWasted).length ?? 0 };
  }
  const { surplus, truthfulSurplus } = shadingOf(values, closed, shaders[0]?.agent) ?? NOTHING;
  const units = closed.awards.map((award) => award.units);
  return {
    ...NOTHING,
    worth: welfare(values, units),
    optimum: optimalWelfare(values, closed.supply),
    passedOver: passedOver(bidsOf(values, closed, closed.bidders)),
    surplus,
    truthfulSurplus,
  };
}

function isAlike(a: PastRound, b: PastRound): boolean {
  return a.closed.rule === b.closed.rule && JSON.stringify(a.shaders) === JSON.stringify(b.shaders);
}

/** The total of the rounds since the last change; null before the first round. */
export function totalOf(
  nodes: readonly Node[],
  market: MarketReading,
  known: KnownRounds,
): RoundTotal | null {
  const last = market.closed && readPastRound(nodes, market.closed.round);
  if (!last) return null;
  const { closed, shaders } = last;
  const all = [figuresOf({ ...last, values: trueValues(market, closed) })];
  // The oldest kept round is left out, because the bidders' logs are trimmed at other moments than the auctioneer's.
  for (let age = 1; age < ROUNDS_KEPT - 1; age++) {
    const round = readPastRound(nodes, closed.round - age);
    if (round === undefined) continue;
    if (!isAlike(round, last)) break;
    const figures = known.get(round.closed) ?? figuresOf(round);
    known.set(round.closed, figures);
    all.push(figures);
  }
  const sums = Object.keys(NOTHING).map((name) => [name, sumBy(all, (one) => one[name as keyof Figures])]);
  return { ...(Object.fromEntries(sums) as Figures), rounds: all.length, shader: shaders[0] ?? null };
}
