/**
 * The metrics of each build in `read-elsewhere`: read latency, the age of the price read, and the clients that missed their own
 * write. One row per build in a public table, so that measuring costs no message.
 *
 * The age of a price is the time since the oldest change that it lacks was sent; 0 for the newest price.
 */

import { type Context, emit, type Term } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "#beam/numeric/index.ts";

export type PriceFigures = {
  /** The latency of every read, in µs. */
  readonly took: Histogram;
  readonly ages: Histogram;
  /** The number of clients that had to wait for the server, to read or to write. */
  readonly waited: number;
  /** The number of clients that read after their own write. `misled` counts those that saw an older price. */
  readonly changers: number;
  readonly misled: number;
  /** Changes sent but not yet visible, oldest first. */
  readonly coming: readonly (readonly [change: number, sentUs: number])[];
};

/** Name of the table. */
export const PRICE_FIGURES = "price_figures";
const NOTHING: PriceFigures = {
  took: EMPTY_HISTOGRAM,
  ages: EMPTY_HISTOGRAM,
  waited: 0,
  changers: 0,
  misled: 0,
  coming: [],
};

/** Records that the server has (re)started, so any changes in flight are lost. */
export function noteOpened(ctx: Context, build: string): void {
  note(ctx, build, (row) => ({ ...row, coming: [] }));
}

/** Records that a change has been sent to the server. */
export function noteSent(ctx: Context, build: string, change: number): void {
  note(ctx, build, (row) => ({ ...row, coming: [...row.coming, [change, ctx.now()]] }));
}

/** Records that this change, and every older one, is now visible to readers. */
export function noteShown(ctx: Context, build: string, change: number): void {
  note(ctx, build, (row) => ({ ...row, coming: row.coming.filter(([coming]) => coming > change) }));
}

export interface Look {
  readonly sinceUs: number;
  readonly hasWaited: boolean;
  /** The newest change in the price that was seen. */
  readonly seen: number;
  /** The reader's own change; 0 if it made none. */
  readonly own: number;
}

/** Records one read of the price. */
export function noteLook(ctx: Context, build: string, { sinceUs, hasWaited, seen, own }: Look): void {
  const nowUs = ctx.now();
  note(ctx, build, (row) => {
    const isMisled = seen < own;
    if (isMisled && row.misled === 0) emit(ctx, "load.own_change_missed", { lane: build });
    return {
      took: recordValue(row.took, nowUs - sinceUs),
      ages: recordValue(row.ages, nowUs - (row.coming[0]?.[1] ?? nowUs)),
      waited: row.waited + (hasWaited ? 1 : 0),
      changers: row.changers + (own > 0 ? 1 : 0),
      misled: row.misled + (isMisled ? 1 : 0),
      coming: row.coming,
    };
  });
}

function note(ctx: Context, build: string, change: (row: PriceFigures) => PriceFigures): void {
  if (!ctx.tableExists(PRICE_FIGURES)) return;
  const row = (ctx.tableGet(PRICE_FIGURES, build) ?? NOTHING) as PriceFigures;
  ctx.tablePut(PRICE_FIGURES, build, change(row) as unknown as Term);
}
