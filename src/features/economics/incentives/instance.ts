/** The instance on which the incentive mechanisms are checked: the agents of one round, with what they measured. */

import { sum } from "../../../engine/numeric/index.ts";
import type { Demand } from "../../market/index.ts";
import { reputationOf } from "../rules/reputation.ts";
import type { Economy, Submission, Verdict } from "../rules/state.ts";

export type Participant = {
  readonly agent: string;
  /** Of its next tasks; never empty. */
  readonly values: Demand;
  /** Of an audit. */
  readonly cost: number;
  readonly reputation: number;
  readonly responseMs: number;
  /** In the auction before this one. */
  readonly slotsBefore: number;
};

/** Slots are scarce in it: `supply` is below the demand. */
export type Instance = { readonly agents: readonly Participant[]; readonly supply: number };

export interface IncentiveMechanism {
  readonly id: string;
  readonly title: string;
  readonly rule: string;
  readonly property: string;
  /** A plausible rule that lacks the property. */
  readonly flawedRule: string;
  /** Applies one of the two rules to the instance, and tests the outcome in the same way for both. */
  check(instance: Instance, isFlawed: boolean): Verdict;
}

/** With fewer there is no minority that could collude. */
const AGENTS_MIN = 3;
/** The searches are quadratic or worse. */
export const AGENTS_MAX = 12;

/** Null if too few agents have a use for training. */
export function instanceOf(economy: Economy, submissions: readonly Submission[]): Instance | null {
  const agents = submissions
    .filter(({ values }) => values.length > 0)
    .slice(0, AGENTS_MAX)
    .map(({ agent, values, auditCost: cost, responseMs }) => {
      const slotsBefore = economy.auction.results.find((result) => result.agent === agent)?.units ?? 0;
      return { agent, values, cost, responseMs, slotsBefore, reputation: reputationOf(economy, agent) };
    });
  const demand = sum(agents.map(({ values }) => values.length));
  return agents.length < AGENTS_MIN ? null : { agents, supply: Math.min(economy.settings.slots, demand - 1) };
}

export function firstValue({ values }: Participant): number {
  return values[0] ?? 0;
}

/** The first item with the highest score. `items` is not empty. */
export function maxBy<T>(items: readonly T[], score: (item: T) => number): T {
  return items.reduce((best, item) => (score(item) > score(best) ? item : best));
}
