/**
 * How a mechanism pays, charges and keeps count. One that needs money of its own has a fund: a ledger account under its id.
 *
 * Invariant: credits are counted as earned only in the step in which they move on the ledger.
 */

import type { MechanismId } from "../names.ts";
import { balanceOf, TREASURY, tryPay, withBalance } from "../rules/ledger.ts";
import type { Economy, Submission } from "../rules/state.ts";
import type { Earnings, Incentives, Requests, Tally } from "./state.ts";

export type Participant = Submission & { readonly requests: Requests };

/** The treasury restores this balance before each round. */
const FUND_BALANCE = 500_000;
const NO_TALLY: Tally = { agents: {}, rounds: 0, lastRound: 0, roundsAhead: 0 };

export function isRunning({ settings }: Economy, id: MechanismId): boolean {
  return settings.mechanisms[id] !== undefined;
}

export function isEnforced({ settings }: Economy, id: MechanismId): boolean {
  return settings.mechanisms[id] === "on";
}

export function withIncentives(economy: Economy, changes: Partial<Incentives>): Economy {
  return { ...economy, incentives: { ...economy.incentives, ...changes } };
}

/** Changes the tally of the mechanism's present enforcement, if it runs. */
export function updateTally(economy: Economy, id: MechanismId, change: (tally: Tally) => Tally): Economy {
  const enforcement = economy.settings.mechanisms[id];
  if (enforcement === undefined) return economy;
  const { tallies } = economy.incentives;
  const changed = { ...tallies[id], [enforcement]: change(tallies[id]?.[enforcement] ?? NO_TALLY) };
  return withIncentives(economy, { tallies: { ...tallies, [id]: changed } });
}

export function addEarnings(
  before: Earnings | undefined,
  { credits = 0, value = 0, rounds = 0 }: Partial<Earnings>,
): Earnings {
  return {
    credits: (before?.credits ?? 0) + credits,
    value: (before?.value ?? 0) + value,
    rounds: (before?.rounds ?? 0) + rounds,
  };
}

export function earn(economy: Economy, id: MechanismId, agent: string, gain: Partial<Earnings>): Economy {
  return updateTally(economy, id, (tally) => ({
    ...tally,
    agents: { ...tally.agents, [agent]: addEarnings(tally.agents[agent], gain) },
  }));
}

/** From the fund to the agent, or back if `credits` is negative. Undefined if the payer cannot pay. */
export function tryTransfer(
  economy: Economy,
  id: MechanismId,
  agent: string,
  credits: number,
): Economy | undefined {
  const paid = credits < 0 ? tryPay(economy, agent, id, -credits) : tryPay(economy, id, agent, credits);
  return paid && earn(paid, id, agent, { credits });
}

export function transfer(economy: Economy, id: MechanismId, agent: string, credits: number): Economy {
  return tryTransfer(economy, id, agent, credits) ?? economy;
}

export function fine(economy: Economy, mechanism: MechanismId, agent: string, credits: number): Economy {
  const paid = tryTransfer(economy, mechanism, agent, -credits);
  if (paid === undefined) return economy;
  return withIncentives(paid, { fines: [...paid.incentives.fines, { agent, mechanism, credits }] });
}

export function addCapital(economy: Economy, id: MechanismId, credits: number): Economy {
  const { capital } = economy.incentives;
  return withIncentives(economy, { capital: { ...capital, [id]: (capital[id] ?? 0) + credits } });
}

/** Opens the fund if it is new. */
export function refillFund(before: Economy, id: MechanismId): Economy {
  const economy = withBalance(before, id, balanceOf(before, id));
  const missing = Math.max(0, FUND_BALANCE - balanceOf(economy, id));
  const paid = tryPay(economy, TREASURY, id, missing);
  return addCapital(paid ?? economy, id, paid === undefined ? 0 : missing);
}
