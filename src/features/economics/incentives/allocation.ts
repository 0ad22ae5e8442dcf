/** Mechanisms that allocate and price: VCG, multi-objective allocation, dynamic allocation and dynamic pricing. */

import { sum } from "../../../engine/numeric/index.ts";
import { type Demand, gainFromReport, mechanismOf, optimalWelfare, welfare } from "../../market/index.ts";
import { RESERVE_PRICE } from "../rules/slot-auction.ts";
import { type IncentiveMechanism, type Instance, maxBy, type Participant } from "./instance.ts";

const MISREPORT_PERCENTS = [25, 50, 75, 90, 99, 110, 150, 300];

/** What an agent bids if it scales its values by a percentage. */
export function scaleBids(values: Demand, percent: number): Demand {
  return values.map((value) => Math.floor((value * percent) / 100)).filter((bid) => bid >= RESERVE_PRICE);
}

export const vcg: IncentiveMechanism = {
  id: "vcg",
  title: "VCG",
  rule: "Each winner pays the value that the other agents lose.",
  property: "Strategy-proofness",
  flawedRule: "Each winner pays its own bid.",
  check({ agents, supply }, isFlawed) {
    const mechanism = mechanismOf(isFlawed ? "pay_as_bid" : "vcg");
    const sale = { supply, reserve: RESERVE_PRICE, demands: agents.map(({ values }) => values) };
    const tried = agents.flatMap(({ agent, values }, i) =>
      MISREPORT_PERCENTS.map((percent) => {
        return { agent, percent, gain: gainFromReport(mechanism, sale, i, scaleBids(values, percent)) };
      }),
    );
    const { agent, percent, gain } = maxBy(tried, (one) => one.gain);
    if (gain > 0)
      return {
        holds: false,
        evidence: `${agent} gains ${gain} credits by bidding ${percent}% of its value.`,
      };
    return {
      holds: true,
      evidence: `None of ${tried.length} misreports does better than a truthful bid.`,
    };
  },
};

/** More is better in each. */
function objectivesOf({ cost, reputation, responseMs }: Participant): readonly number[] {
  return [-cost, Math.round(100 * reputation), -responseMs];
}

function dominates(a: Participant, b: Participant): boolean {
  const other = objectivesOf(b);
  const leads = objectivesOf(a).map((value, i) => value - (other[i] as number));
  return leads.every((lead) => lead >= 0) && leads.some((lead) => lead > 0);
}

/** Each objective is divided by its range, so that their units do not matter. */
function weightedChoice(agents: readonly Participant[]): Participant {
  const rangeOf = (i: number): number => {
    const values = agents.map((agent) => objectivesOf(agent)[i] as number);
    return Math.max(1, Math.max(...values) - Math.min(...values));
  };
  return maxBy(agents, (agent) => sum(objectivesOf(agent).map((value, i) => value / rangeOf(i))));
}

export const multiObjective: IncentiveMechanism = {
  id: "multi_objective_allocation",
  title: "Multi-objective allocation",
  rule: "An audit goes to the best weighted sum of cost, reputation and response time.",
  property: "Pareto efficiency",
  flawedRule: "Audits go to the agents in turn.",
  check({ agents }, isFlawed) {
    const chosen = isFlawed ? agents : [weightedChoice(agents)];
    for (const one of chosen) {
      const better = agents.find((other) => dominates(other, one));
      if (better === undefined) continue;
      const evidence = `${one.agent} gets an audit, although ${better.agent} is at least as good in all three and better in one.`;
      return { holds: false, evidence };
    }
    const front = agents.filter((one) => !agents.some((other) => dominates(other, one))).length;
    return {
      holds: true,
      evidence: `${chosen[0]?.agent} is chosen, one of ${front} agents on the Pareto front.`,
    };
  },
};

/** The last round's allocation, cut to today's supply. */
function previousAllocation({ agents, supply }: Instance): number[] {
  let left = supply;
  return agents.map(({ slotsBefore }) => {
    const kept = Math.min(left, slotsBefore);
    left -= kept;
    return kept;
  });
}

/** Moves one slot at a time, a free one or the least valuable, to where it is worth most. Returns the number of moves. */
function rebalance(values: readonly Demand[], units: number[], supply: number): number {
  const indices = values.map((_, i) => i);
  const marginal = (i: number, offset: number): number => values[i]?.[(units[i] as number) + offset] ?? 0;
  for (let moves = 0; ; moves++) {
    const to = maxBy(indices, (i) => marginal(i, 0));
    const holders = indices.filter((i) => (units[i] as number) > 0);
    const from = sum(units) < supply ? undefined : maxBy(holders, (i) => -marginal(i, -1));
    if (marginal(to, 0) <= (from === undefined ? 0 : marginal(from, -1))) return moves;
    if (from !== undefined) units[from] = (units[from] as number) - 1;
    units[to] = (units[to] as number) + 1;
  }
}

export const dynamicAllocation: IncentiveMechanism = {
  id: "dynamic_allocation",
  title: "Dynamic allocation",
  rule: "Slots move from the last round's holders to whoever now values them more.",
  property: "Allocative efficiency",
  flawedRule: "The last round's allocation is kept.",
  check(instance, isFlawed) {
    const { agents, supply } = instance;
    const values = agents.map((agent) => agent.values);
    const units = previousAllocation(instance);
    const moves = isFlawed ? 0 : rebalance(values, units, supply);
    const [reached, optimum] = [welfare(values, units), optimalWelfare(values, supply)];
    const evidence = `Welfare is ${reached} of a possible ${optimum} credits. Slots moved: ${moves}.`;
    return { holds: reached === optimum && sum(units) <= supply, evidence };
  },
};

const FIXED_PRICE = 100;

function demandAt(demands: readonly Demand[], price: number): number {
  return demands.flat().filter((value) => value >= price).length;
}

/** Tâtonnement with a step that halves: the lowest price at which demand does not exceed supply. */
export function clearingPrice(demands: readonly Demand[], supply: number): number {
  let [low, high] = [RESERVE_PRICE, Math.max(0, ...demands.flat()) + 1];
  while (low < high) {
    const price = Math.floor((low + high) / 2);
    if (demandAt(demands, price) > supply) low = price + 1;
    else high = price;
  }
  return low;
}

export const dynamicPricing: IncentiveMechanism = {
  id: "dynamic_pricing",
  title: "Dynamic pricing",
  rule: "The price of a slot rises with excess demand and falls without it, within a floor and a ceiling.",
  property: "Market clearing",
  flawedRule: `A slot always costs ${FIXED_PRICE} credits.`,
  check({ agents, supply }, isFlawed) {
    const values = agents.map((agent) => agent.values);
    const price = isFlawed ? FIXED_PRICE : clearingPrice(values, supply);
    const [wanted, wantedBelow] = [demandAt(values, price), demandAt(values, price - 1)];
    const evidence = `Supply is ${supply}. Demand is ${wanted} at ${price} credits, and ${wantedBelow} at one credit less.`;
    return { holds: wanted <= supply && wantedBelow >= supply, evidence };
  },
};
