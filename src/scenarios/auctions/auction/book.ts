/**
 * Double-entry accounts of credits or goods, and the postings that transfer between them.
 *
 * Invariants
 * - The sum of all accounts never changes.
 * - No account is overdrawn, and a posting is atomic.
 * - Postings are idempotent. Ids increase, so one with an id at or below the newest is not applied.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";

export type Accounts = { readonly [account: string]: number };

export type Book = {
  readonly accounts: Accounts;
  /** Id of the newest posting; 0: none yet. */
  readonly postedId: number;
};

export type Transfer = { readonly from: string; readonly to: string; readonly amount: number };
export type Posting = { readonly id: number; readonly transfers: readonly Transfer[] };

export function openBook(accounts: Accounts): Book {
  return { accounts, postedId: 0 };
}

/** Returns the accounts after a posting, or the reason why it was rejected. */
export function post(
  { accounts, postedId }: Book,
  { id, transfers }: Posting,
): Result<Book, "had_its_turn" | "not_a_transfer" | "overdrawn"> {
  if (id <= postedId) return err("had_its_turn");
  const next: Record<string, number> = { ...accounts };
  for (const { from, to, amount } of transfers) {
    const [source, target] = [next[from], next[to]];
    if (source === undefined || target === undefined || from === to) return err("not_a_transfer");
    if (!Number.isSafeInteger(amount) || amount < 0) return err("not_a_transfer");
    next[from] = source - amount;
    next[to] = target + amount;
  }
  if (Object.values(next).some((balance) => balance < 0)) return err("overdrawn");
  return ok({ accounts: next, postedId: id });
}

export function totalOf(accounts: Accounts): number {
  return sum(Object.values(accounts));
}
