/**
 * Lookup metrics recorded by a registry's callers: which path served them, and the latency. They are in a public table, so that
 * measuring costs no message.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "#beam/numeric/index.ts";

export type LookupFigures = {
  /** The configured backend, which is not necessarily the one in use. */
  readonly setting: string;
  /** Lookups served from a table without a call, served by the server, and failed (no reply, or not found). */
  readonly direct: number;
  readonly asked: number;
  readonly failed: number;
  /** The latency in µs of successful lookups since the setting last changed. */
  readonly took: Histogram;
};

/** Name of the table, and the key of its one row. */
export const LOOKUP_FIGURES = "lookup_figures";
export const LOOKUPS = "lookups";

export function openFigures(ctx: Context, setting: string): void {
  ctx.tableNew(LOOKUP_FIGURES, { access: "public" });
  put(ctx, { setting, direct: 0, asked: 0, failed: 0, took: EMPTY_HISTOGRAM });
}

export function noteSetting(ctx: Context, setting: string): void {
  note(ctx, (figures) => ({ ...figures, setting, took: EMPTY_HISTOGRAM }));
}

/** Every call to the server takes time, so a lookup with zero latency was served from a table. */
export function noteLookup(ctx: Context, isFound: boolean, tookUs: number): void {
  note(ctx, (figures) => {
    const { direct, asked, failed, took } = figures;
    if (!isFound) return { ...figures, failed: failed + 1 };
    const counts = tookUs === 0 ? { direct: direct + 1 } : { asked: asked + 1 };
    return { ...figures, ...counts, took: recordValue(took, tookUs) };
  });
}

/** Does nothing while the table's owner is down. */
function note(ctx: Context, change: (figures: LookupFigures) => LookupFigures): void {
  if (!ctx.tableExists(LOOKUP_FIGURES)) return;
  put(ctx, change(ctx.tableGet(LOOKUP_FIGURES, LOOKUPS) as unknown as LookupFigures));
}

function put(ctx: Context, figures: LookupFigures): void {
  ctx.tablePut(LOOKUP_FIGURES, LOOKUPS, figures as unknown as Term);
}
