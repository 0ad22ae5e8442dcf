/**
 * Systemic protection of the mutual fund from which agents borrow what they spend on slots. Unprotected, it lends any
 * amount and charges a default to all other agents. Protected, it limits a loan by the borrower's balance, recovers a default
 * from that balance with a penalty, and stops lending while more than a third of the agents are overdue.
 */

import { BUGS, type Bugs } from "../names.ts";
import { balanceOf } from "../rules/ledger.ts";
import type { Economy } from "../rules/state.ts";
import {
  earn,
  fine,
  isEnforced,
  type Participant,
  transfer,
  tryTransfer,
  withIncentives,
} from "./accounts.ts";
import type { Loan } from "./state.ts";

const ID = "systemic_protection";
const INTEREST_PERCENT = 1;
const EXPOSURE_PERCENT = 2;
const PENALTY_PERCENT = 25;
const DEFAULT_ROUNDS = 2;
const OVERDUE_SHARE_MAX = 1 / 3;

export function exposureLimit(collateral: number): number {
  return Math.floor((collateral * EXPOSURE_PERCENT) / 100);
}

function percentOf({ amount }: Loan, percent: number): number {
  return Math.ceil((amount * percent) / 100);
}

function closeLoan(economy: Economy, agent: string, { amount }: Loan): Economy {
  const { [agent]: _closed, ...loans } = economy.incentives.loans;
  return earn(withIncentives(economy, { loans }), ID, agent, { value: amount });
}

function repay(economy: Economy, { agent, requests }: Participant): Economy {
  const loan = economy.incentives.loans[agent];
  if (loan === undefined || !requests.repays) return economy;
  const paid = tryTransfer(economy, ID, agent, -loan.amount - percentOf(loan, INTEREST_PERCENT));
  return paid === undefined ? economy : closeLoan(paid, agent, loan);
}

function declareDefault(before: Economy, [agent, loan]: readonly [string, Loan]): Economy {
  const closed = closeLoan(before, agent, loan);
  if (isEnforced(closed, ID))
    return fine(transfer(closed, ID, agent, -loan.amount), ID, agent, percentOf(loan, PENALTY_PERCENT));
  const others = Object.keys(closed.traders).filter((other) => other !== agent);
  const share = Math.ceil(loan.amount / Math.max(1, others.length));
  return others.reduce((economy, other) => transfer(economy, ID, other, -share), closed);
}

function lend(economy: Economy, { agent, requests: { borrows } }: Participant, bugs: Bugs): Economy {
  const { loans } = economy.incentives;
  const collateral = isEnforced(economy, ID) ? balanceOf(economy, agent) : null;
  const isUnlimited = collateral === null || bugs.includes(BUGS.skipsExposureLimit);
  const amount = isUnlimited ? borrows : Math.min(borrows, exposureLimit(collateral));
  const paid = amount > 0 && loans[agent] === undefined ? tryTransfer(economy, ID, agent, amount) : undefined;
  if (paid === undefined) return economy;
  const lent = withIncentives(paid, {
    loans: { ...loans, [agent]: { amount, round: economy.round, collateral } },
  });
  return earn(lent, ID, agent, { value: -amount });
}

export function runCredit(before: Economy, participants: readonly Participant[], bugs: Bugs): Economy {
  const repaid = participants.reduce(repay, before);
  const overdue = Object.entries(repaid.incentives.loans);
  const defaults = overdue.filter(([, { round }]) => before.round - round >= DEFAULT_ROUNDS);
  const cleared = defaults.reduce(declareDefault, repaid);
  const isStressed = overdue.length > OVERDUE_SHARE_MAX * Object.keys(before.traders).length;
  if (isStressed && isEnforced(before, ID)) return cleared;
  return participants.reduce((economy, participant) => lend(economy, participant, bugs), cleared);
}
