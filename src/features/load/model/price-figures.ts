/**
 * What the builds of `read-elsewhere` have noted: how long it took to see the price, how old it was then, and who has not seen
 * a change of their own. One row per build in a public table, so that measuring costs no message.
 *
 * The age of a price: how long ago the first change was sent that it does not show yet; 0 for the newest.
 */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "../../../engine/numeric/index.ts";

export type PriceFigures = {
  /** In µs, of everybody who has seen a price. */
  readonly took: Histogram;
  readonly ages: Histogram;
  /** Who had to wait for an answer of the server, to see the price or to change it. */
  readonly waited: number;
  /** Who looked after a change of their own, and who of them saw an older price. */
  readonly changers: number;
  readonly misled: number;
  /** Changes sent and not shown yet, oldest first. */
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

/** The server begins anew, and whatever was on its way to the one before is lost. */
export function noteOpened(ctx: Context, build: string): void {
  note(ctx, build, (row) => ({ ...row, coming: [] }));
}

/** A change is on its way to the server. */
export function noteSent(ctx: Context, build: string, change: number): void {
  note(ctx, build, (row) => ({ ...row, coming: [...row.coming, [change, ctx.now()]] }));
}

/** Whoever looks from now on sees this change, or a newer one. */
export function noteShown(ctx: Context, build: string, change: number): void {
  note(ctx, build, (row) => ({ ...row, coming: row.coming.filter(([coming]) => coming > change) }));
}

export interface Look {
  readonly sinceUs: number;
  readonly hasWaited: boolean;
  /** The newest change in the price that was seen. */
  readonly seen: number;
  /** Of whoever looked; 0 when they changed nothing. */
  readonly own: number;
}

/** Somebody has seen the price. */
export function noteLook(ctx: Context, build: string, { sinceUs, hasWaited, seen, own }: Look): void {
  const nowUs = ctx.now();
  note(ctx, build, (row) => {
    const isMisled = seen < own;
    if (isMisled && row.misled === 0) ctx.emit("load.own_change_missed", { lane: build });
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
