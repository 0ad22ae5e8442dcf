/**
 * The transfers of a round: winners pay the treasury, and the treasury pays every agent an allowance, so money circulates.
 *
 * Invariant: the treasury never pays more than it has. If that is not enough, each agent gets an equal share.
 */

import type { Accounts, Transfer } from "./book.ts";

export const TREASURY = "treasury";

export type Payment = { readonly agent: string; readonly credits: number };

export function transfersOf(
  accounts: Accounts,
  payments: readonly Payment[],
  allowance: number,
): readonly Transfer[] {
  const paid = payments.map(
    ({ agent, credits }): Transfer => ({ from: agent, to: TREASURY, amount: credits }),
  );
  const agents = Object.keys(accounts).filter((account) => account !== TREASURY);
  const has = paid.reduce((sum, { amount }) => sum + amount, accounts[TREASURY] ?? 0);
  const amount = Math.min(allowance, Math.floor(has / Math.max(1, agents.length)));
  return [...paid, ...agents.map((agent): Transfer => ({ from: TREASURY, to: agent, amount }))];
}
