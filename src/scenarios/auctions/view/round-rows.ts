/** A closed round beside the agents' true values: the bids unit by unit, what shading did, and who got which hours. */

import {
  type Award,
  type Bid,
  type ClosedRound,
  type Demand,
  hourByHour,
  isClock,
  isPackageRule,
  isPackages,
  mechanismOf,
  PACKAGE_RULES,
  type PackageBid,
  placesOf,
  sellPackages,
  worthOf,
} from "../auction/index.ts";
import { jobsOf, type MarketReading } from "../readings/market.ts";
import type { HoursSale, Shading, UnitBid } from "./market-assigns.ts";

const NO_AWARD: Award = { units: 0, payment: 0 };

/** By bidder. An agent that has crashed since has lost its jobs. */
export function trueValues({ agents }: MarketReading, { bidders, round }: ClosedRound): readonly Bid[] {
  return bidders.map((name) => {
    const agent = agents.find((one) => one.name === name);
    return (agent && jobsOf(agent, round)) ?? [];
  });
}

function awardOf({ awards, voidReason }: ClosedRound, bidder: number): Award {
  return (voidReason === null && awards[bidder]) || NO_AWARD;
}

/** An agent's winning units are its highest-valued ones. */
export function bidsOf(
  values: readonly Bid[],
  closed: ClosedRound,
  order: readonly string[],
): readonly UnitBid[] {
  const bids = closed.demands.flatMap((demand, bidder) => {
    if (isPackages(demand)) return [];
    const agent = order.indexOf(closed.bidders[bidder] ?? "");
    const { units } = awardOf(closed, bidder);
    return demand.map(
      (credits, i): UnitBid => ({
        agent,
        credits,
        value: (values[bidder] as Demand)[i] ?? credits,
        won: i < units,
      }),
    );
  });
  return bids.sort((a, b) => b.credits - a.credits || Number(b.won) - Number(a.won) || a.agent - b.agent);
}

/** The first agent that bid below its values. */
export function shaderIn(
  { agents }: MarketReading,
  values: readonly Bid[],
  closed: ClosedRound,
): string | undefined {
  const highest = (bids: readonly Bid[], at: number): number => (bids[at] as Demand | undefined)?.[0] ?? 0;
  return agents.find(({ name, shadePercent }) => {
    const at = closed.bidders.indexOf(name);
    return shadePercent > 0 && highest(closed.demands, at) < highest(values, at);
  })?.name;
}

/** A clock auction reveals too little of the others' demand to repeat it. */
export function shadingOf(
  values: readonly Bid[],
  closed: ClosedRound,
  agent: string | undefined,
): Shading | null {
  const { rule, supply, reserve, bidders, voidReason } = closed;
  if (agent === undefined || isPackageRule(rule) || isClock(rule) || voidReason !== null) return null;
  const [at, demands] = [bidders.indexOf(agent), closed.demands as readonly Demand[]];
  const jobs = (values[at] ?? []) as Demand;
  const truthful =
    mechanismOf(rule)({ supply, reserve, demands: demands.with(at, jobs) }).awards[at] ?? NO_AWARD;
  const surplusOf = ({ units, payment }: Award): number => worthOf(jobs, units) - payment;
  return {
    agent,
    surplus: surplusOf(awardOf(closed, at)),
    truthfulSurplus: surplusOf(truthful),
  };
}

/**
 * The round as it was sold, and the same jobs under the other rule with truthful bids. Like `shadingOf`, it ignores the
 * agents' balances.
 */
export function salesOf(
  trueBids: readonly Bid[],
  closed: ClosedRound,
  order: readonly string[],
): readonly HoursSale[] {
  const values = trueBids as readonly PackageBid[];
  return PACKAGE_RULES.map((rule) => {
    const awards =
      rule === closed.rule
        ? values.map((_, bidder) => awardOf(closed, bidder))
        : sellPackages(rule, rule === "hour_by_hour" ? values.map(hourByHour) : values);
    const rows = order.map((agent) => {
      const at = closed.bidders.indexOf(agent);
      const [jobs, { units, payment }] = [values[at] ?? [], awards[at] ?? NO_AWARD];
      const worth = worthOf(jobs, units);
      const needed = placesOf(worth > 0 ? units : (jobs[0]?.hours ?? 0));
      return { agent, needed, places: placesOf(units), worth, payment };
    });
    return { rule, rows };
  });
}
