/** The economy's double-entry accounts. Credits only move between them, and none is overdrawn. */

import { type Book, openBook, post } from "../../auctions/index.ts";
import { type Economy, updateTrader } from "./state.ts";

export const TREASURY = "treasury";
export const FEES = "fees";
export const ESCROW = "escrow";
export const STAKES = "stakes";
export const BETTING_POOLS = "betting_pools";
export const MARKET_MAKER = "market_maker";

export const MONEY_SUPPLY = 100_000_000;
export const ENDOWMENT = 100_000;
/** Covers the largest possible bids, so that no budget distorts an auction. */
const BALANCE_MIN = 50_000;

export const OPENING_LEDGER: Book = openBook({
  [TREASURY]: MONEY_SUPPLY - ENDOWMENT,
  [MARKET_MAKER]: ENDOWMENT,
  [FEES]: 0,
  [ESCROW]: 0,
  [STAKES]: 0,
  [BETTING_POOLS]: 0,
});

export function balanceOf({ ledger }: Economy, account: string): number {
  return ledger.accounts[account] ?? 0;
}

/** Undefined if `from` cannot pay. */
export function tryPay(economy: Economy, from: string, to: string, amount: number): Economy | undefined {
  const { ledger } = economy;
  const posted = post(ledger, { id: ledger.postedId + 1, transfers: [{ from, to, amount }] });
  return posted.ok ? { ...economy, ledger: posted.value } : undefined;
}

/** For a payment that is known to be covered, or that may be skipped. */
export function pay(economy: Economy, from: string, to: string, amount: number): Economy {
  return tryPay(economy, from, to, amount) ?? economy;
}

export function withBalance(economy: Economy, account: string, balance: number): Economy {
  const { accounts, postedId } = economy.ledger;
  return { ...economy, ledger: { accounts: { ...accounts, [account]: balance }, postedId } };
}

/** Opens the account of a new agent, and tops up one that runs low, both from the treasury. */
export function fund(economy: Economy, agent: string): Economy {
  if (economy.traders[agent] !== undefined) {
    const missing = BALANCE_MIN - balanceOf(economy, agent);
    return missing > 0 ? pay(economy, TREASURY, agent, missing) : economy;
  }
  const opened = updateTrader(withBalance(economy, agent, 0), agent, () => ({}));
  return pay(opened, TREASURY, agent, ENDOWMENT);
}
