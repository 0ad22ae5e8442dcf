/**
 * What an agent asks of the incentive mechanisms, honestly or as a deviator. An agent reads only its own deviations and, to
 * collude, who its partners are. The deviations in reviews and audits are in `deliveries.ts` and `deliveries.ts`.
 */

import { deviatorsOf } from "../incentives/scoreboard.ts";
import { SPOT_PRICE_MAX } from "../incentives/spot-market.ts";
import type { Requests } from "../incentives/state.ts";
import type { MechanismId } from "../names.ts";
import type { Economy, Settings, Submission } from "../rules/state.ts";

/** How an agent deviates in the work that it does between rounds. `ring` is empty unless it colludes. */
export type Habits = {
  readonly shirks: boolean;
  readonly postpones: boolean;
  readonly ring: readonly string[];
};

const EXCESSIVE_LOAN = 5_000;
const PADDED_BUDGET = 10_000;
const HOARDED_SLOTS = 6;

function deviates(settings: Settings, agent: string, id: MechanismId): boolean {
  return deviatorsOf(settings, id).includes(agent);
}

export function habitsOf(settings: Settings, agent: string): Habits {
  const ring = deviatorsOf(settings, "collusion_resistance");
  return {
    shirks: deviates(settings, agent, "effort_revelation"),
    postpones: deviates(settings, agent, "multi_objective_allocation"),
    ring: ring.includes(agent) ? ring : [],
  };
}

/** `economy` is what the agent's node knows when it bids in `round`. */
export function requestsOf(
  { settings, incentives, auction, round: knownRound }: Economy,
  round: number,
  { agent, values }: Pick<Submission, "agent" | "values">,
): Omit<Requests, "snapshot" | "reviews"> {
  const against = (id: MechanismId): boolean => deviates(settings, agent, id);
  // A node that lags may list rounds that have been paid since, and claiming those again would be fined.
  const missed = knownRound === round - 1 ? (incentives.policies[agent]?.unpaid ?? []) : [];
  const spent = auction.results.find((result) => result.agent === agent)?.payment ?? 0;
  return {
    claims: against("insurance") ? [...missed, round - 1] : missed,
    borrows: against("systemic_protection") ? EXCESSIVE_LOAN : spent,
    repays: !against("systemic_protection"),
    budget: against("dynamic_allocation") ? PADDED_BUDGET : (values[0] ?? 0),
    spotLimits: against("dynamic_pricing") ? new Array<number>(HOARDED_SLOTS).fill(SPOT_PRICE_MAX) : values,
  };
}
