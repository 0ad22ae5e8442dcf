/**
 * The ledger server, which keeps a market's accounts. A round's payments and allowances are posted atomically.
 *
 * The accounts are on disk, in two copies, before it replies. The newest round's receipt is stored with them, so an auctioneer
 * that crashed after posting can still announce the result.
 */

import type { Context, Process } from "#beam/kernel/index.ts";
import { getDoubleWritten, putDoubleWritten } from "#beam/kernel/index.ts";
import { type CallResult, defineServer, reply, serverStateOf, started } from "#beam/otp/index.ts";
import { TREASURY, transfersOf } from "./allowance.ts";
import { type Accounts, type Book, openBook, type Posting, post } from "./book.ts";
import { BOOKS_AGAIN, LOSES_PAYMENTS } from "./bugs.ts";
import { LEDGER } from "./names.ts";

export type RoundAward = { readonly agent: string; readonly units: number; readonly payment: number };

export type Receipt = { readonly round: number; readonly awards: readonly RoundAward[] };

export type LedgerPlan = {
  readonly accounts: Accounts;
  /** Credits every agent gets with each round. */
  readonly allowance: number;
};

export type LedgerState = { readonly book: Book; readonly receipt: Receipt | null };

/** `["settle", receipt, untilUs]` posts a round if it arrives by `untilUs`. `["recall"]` reads the ledger. */
export type LedgerRequest = readonly ["settle", receipt: Receipt, untilUs: number] | readonly ["recall"];

/** The ledger's reply: the balances and the newest receipt. `settle` may instead return why the round was refused. */
export type Booked = { readonly accounts: Accounts; readonly receipt: Receipt | null };
export type Settled = Booked | { readonly refused: string };

type Kept = LedgerState & { readonly allowance: number };

export const ledgerModule = defineServer<Kept>(LEDGER, {
  init(ctx, { accounts, allowance }: LedgerPlan) {
    const saved = getDoubleWritten(ctx, LEDGER) as LedgerState | undefined;
    const { book, receipt } = saved ?? { book: openBook(accounts), receipt: null };
    return started({ book, receipt, allowance });
  },
  handleCall(ctx, request: LedgerRequest, _from, state) {
    if (request[0] === "settle") return settle(ctx, state, request[1], request[2]);
    return reply(standing(state), state);
  },
});

function settle(ctx: Context, state: Kept, receipt: Receipt, untilUs: number): CallResult<Kept> {
  const { book, allowance } = state;
  const isAgain = receipt.round === book.postedId;
  if (isAgain && !ctx.hasDefect(BOOKS_AGAIN)) return reply(standing(state), state);
  if (ctx.now() > untilUs) return reply({ refused: "too_late" }, state);
  const posting = postingOf(receipt, book.accounts, allowance);
  const booked = post(isAgain ? { ...book, postedId: 0 } : book, posting);
  if (!booked.ok) return reply({ refused: booked.error }, state);
  const next = ctx.hasDefect(LOSES_PAYMENTS) ? withoutPayments(booked.value, receipt) : booked.value;
  putDoubleWritten(ctx, LEDGER, { book: next, receipt });
  return reply({ accounts: next.accounts, receipt }, { book: next, receipt, allowance });
}

function standing({ book, receipt }: Kept): Booked {
  return { accounts: book.accounts, receipt };
}

function postingOf({ round, awards }: Receipt, accounts: Accounts, allowance: number): Posting {
  const payments = awards.map(({ agent, payment }) => ({ agent, credits: payment }));
  return { id: round, transfers: transfersOf(accounts, payments, allowance) };
}

function withoutPayments({ accounts, postedId }: Book, { awards }: Receipt): Book {
  const lost = awards.reduce((sum, { payment }) => sum + payment, 0);
  return { postedId, accounts: { ...accounts, [TREASURY]: (accounts[TREASURY] ?? 0) - lost } };
}

/** Reads the ledger's state, without a message. */
export function readLedger(process: Process): LedgerState | undefined {
  const server = serverStateOf(process);
  return server?.module === LEDGER ? (server.state as unknown as LedgerState) : undefined;
}
