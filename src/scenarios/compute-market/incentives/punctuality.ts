/**
 * Multi-objective allocation of audits. Besides the price, a tender is scored by how late and how unreliably its agent has
 * delivered, and a late audit is paid by the score that it achieved. So the cheapest offer no longer wins by being slow.
 */

import { mean } from "#beam/numeric/index.ts";
import type { Contract, Economy } from "../rules/state.ts";
import { addCapital, earn, fine, isEnforced, isRunning, withIncentives } from "./accounts.ts";
import type { AuditRecord } from "./state.ts";

const ID = "multi_objective_allocation";
const CREDITS_PER_LATE_ROUND = 1_500;
const CREDITS_PER_MISSED_AUDIT = 2_000;
/** An agent that an outage made late gets another chance after this time. */
const REMEMBERED_ROUNDS = 10;

function recentAudits({ incentives, round }: Economy, agent: string): readonly AuditRecord[] {
  return (incentives.audits[agent] ?? []).filter((audit) => round - audit.round < REMEMBERED_ROUNDS);
}

/**
 * What the buyer expects to lose by this agent's delays and failures, in credits. An outage looks like a late audit, and
 * counts as one.
 */
export function deliveryRisk(economy: Economy, agent: string): number {
  const losses = recentAudits(economy, agent).map(({ lateRounds }) =>
    lateRounds === null ? CREDITS_PER_MISSED_AUDIT : CREDITS_PER_LATE_ROUND * lateRounds,
  );
  return isEnforced(economy, ID) && losses.length > 0 ? Math.round(mean(losses)) : 0;
}

/** For an audit that has just been closed, and paid if it was delivered. It was due in the round after its award. */
export function recordAudit(before: Economy, contract: Contract, isDelivered: boolean): Economy {
  if (!isRunning(before, ID)) return before;
  const { tester, price, cost, round } = contract;
  const lateRounds = isDelivered ? before.round - round - 1 : null;
  const records = [...recentAudits(before, tester), { round: before.round, lateRounds }];
  const recorded = withIncentives(before, { audits: { ...before.incentives.audits, [tester]: records } });
  if (lateRounds === null) return recorded;
  const paid = earn(recorded, ID, tester, { credits: price, value: -cost });
  const isFined = lateRounds > 0 && isEnforced(paid, ID);
  // The fee came from escrow, not from the fund.
  const booked = addCapital(paid, ID, price);
  return isFined ? fine(booked, ID, tester, CREDITS_PER_LATE_ROUND * lateRounds) : booked;
}
