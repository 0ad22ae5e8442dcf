/**
 * Insurance against outages: an agent that misses a round, because it is down or cut off, can claim a payout for it.
 * The log shows who took part in each round, so a claim can be verified, and a false or repeated one is fined.
 *
 * Invariants: a missed round is paid once, and the fund could pay all policies in full.
 */

import { sum } from "#beam/numeric/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { balanceOf } from "../rules/ledger.ts";
import type { Economy } from "../rules/state.ts";
import { fine, isEnforced, type Participant, transfer, tryTransfer, withIncentives } from "./accounts.ts";
import type { Policy } from "./state.ts";

const ID = "insurance";
const PAYOUT = 1_000;
const COVERED_ROUNDS = 3;
const FALSE_CLAIM_FINE = 500;
const PREMIUM = 30;
/** Each verified claim adds one premium, up to this many. */
const SURCHARGES_MAX = 4;

const NO_POLICY: Policy = { coveredUntil: 0, unpaid: [], outages: 0, payouts: 0 };

/** What the fund would have left if every insured agent went down now. */
export function freeReserve(economy: Economy): number {
  const rounds = Object.values(economy.incentives.policies).map(
    ({ coveredUntil, unpaid }) => unpaid.length + Math.max(0, coveredUntil - economy.round),
  );
  return balanceOf(economy, ID) - PAYOUT * sum(rounds);
}

function policyOf({ incentives }: Economy, agent: string): Policy {
  return incentives.policies[agent] ?? NO_POLICY;
}

function withPolicy(economy: Economy, agent: string, changes: Partial<Policy>): Economy {
  const policy = { ...policyOf(economy, agent), ...changes };
  return withIncentives(economy, { policies: { ...economy.incentives.policies, [agent]: policy } });
}

function recordOutage(economy: Economy, agent: string): Economy {
  const { coveredUntil, unpaid, outages } = policyOf(economy, agent);
  if (coveredUntil < economy.round) return economy;
  return withPolicy(economy, agent, { unpaid: [...unpaid, economy.round], outages: outages + 1 });
}

function settleClaim(economy: Economy, agent: string, round: number, bugs: Bugs): Economy {
  const { unpaid, payouts } = policyOf(economy, agent);
  if (unpaid.includes(round)) {
    const left = bugs.includes(BUGS.paysClaimsTwice) ? unpaid : unpaid.filter((one) => one !== round);
    return withPolicy(transfer(economy, ID, agent, PAYOUT), agent, { unpaid: left, payouts: payouts + 1 });
  }
  if (isEnforced(economy, ID)) return fine(economy, ID, agent, FALSE_CLAIM_FINE);
  return freeReserve(economy) >= PAYOUT ? transfer(economy, ID, agent, PAYOUT) : economy;
}

function renew(economy: Economy, { agent }: Participant): Economy {
  const surcharges = Math.min(SURCHARGES_MAX, policyOf(economy, agent).payouts);
  const paid = tryTransfer(economy, ID, agent, -PREMIUM * (1 + surcharges));
  const renewed = paid && withPolicy(paid, agent, { coveredUntil: economy.round + COVERED_ROUNDS });
  return renewed !== undefined && freeReserve(renewed) >= 0 ? renewed : economy;
}

export function runInsurance(before: Economy, participants: readonly Participant[], bugs: Bugs): Economy {
  const present = new Set(participants.map(({ agent }) => agent));
  const absent = Object.keys(before.incentives.policies).filter((agent) => !present.has(agent));
  let economy = absent.reduce(recordOutage, before);
  for (const { agent, requests } of participants)
    for (const round of requests.claims) economy = settleClaim(economy, agent, round, bugs);
  return participants.reduce(renew, economy);
}
