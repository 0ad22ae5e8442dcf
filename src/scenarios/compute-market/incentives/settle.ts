/**
 * The mechanisms' part of a round. VCG, staking and multi-objective allocation act within the markets of `../rules`.
 *
 * Invariant: no rule here reads who deviates. It sees only submissions and the replicated state.
 */

import { type Bugs, MECHANISM_IDS } from "../names.ts";
import type { Economy, Submission } from "../rules/state.ts";
import { isRunning, type Participant, refillFund, withIncentives } from "./accounts.ts";
import { runBudget } from "./budget.ts";
import { runCredit } from "./credit.ts";
import { runInsurance } from "./insurance.ts";
import { runReviews } from "./reviews.ts";
import { runSpotMarket } from "./spot-market.ts";
import type { Requests } from "./state.ts";

/** VCG payments and slashed stakes go to the treasury. */
const FUNDED = MECHANISM_IDS.filter((id) => id !== "vcg" && id !== "staking");

export function needsRequests(economy: Economy): boolean {
  return FUNDED.some((id) => isRunning(economy, id));
}

export function beginRound(economy: Economy): Economy {
  const cleared = withIncentives(economy, { fines: [], settledReviews: [] });
  return FUNDED.filter((id) => isRunning(economy, id)).reduce(refillFund, cleared);
}

function hasRequests(submission: Submission): submission is Submission & { readonly requests: Requests } {
  return submission.requests !== undefined;
}

/** `opening` is the state before this round. */
export function settleMechanisms(
  traded: Economy,
  opening: Economy,
  submissions: readonly Submission[],
  bugs: Bugs,
): Economy {
  // By name, so that turns do not depend on the order of arrival.
  const participants: readonly Participant[] = submissions
    .filter(hasRequests)
    .sort((a, b) => (a.agent < b.agent ? -1 : 1));
  let economy = traded;
  if (isRunning(economy, "dynamic_pricing")) economy = runSpotMarket(economy, opening, participants, bugs);
  if (isRunning(economy, "dynamic_allocation")) economy = runBudget(economy, participants);
  if (isRunning(economy, "effort_revelation") || isRunning(economy, "collusion_resistance"))
    economy = runReviews(economy, participants, bugs);
  if (isRunning(economy, "insurance")) economy = runInsurance(economy, participants, bugs);
  if (isRunning(economy, "systemic_protection")) economy = runCredit(economy, participants, bugs);
  return economy;
}
