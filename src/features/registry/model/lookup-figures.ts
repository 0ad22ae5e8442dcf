/** What the callers of a registry have noted: who answered, and how long it took. A public table, so measuring costs no message. */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "../../../engine/numeric/index.ts";

export type LookupFigures = {
  /** Where the names are kept, if one believes the setting. */
  readonly setting: string;
  /** Found in a table, without a call; answered by the server; not answered, or not found. */
  readonly direct: number;
  readonly asked: number;
  readonly failed: number;
  /** In µs, of what was found since the setting was changed last. */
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

/** The server takes its time for every question: who did not wait has not asked it. */
export function noteLookup(ctx: Context, isFound: boolean, tookUs: number): void {
  note(ctx, (figures) => {
    const { direct, asked, failed, took } = figures;
    if (!isFound) return { ...figures, failed: failed + 1 };
    const counts = tookUs === 0 ? { direct: direct + 1 } : { asked: asked + 1 };
    return { ...figures, ...counts, took: recordValue(took, tookUs) };
  });
}

/** Nothing is noted while the owner of the table is away. */
function note(ctx: Context, change: (figures: LookupFigures) => LookupFigures): void {
  if (!ctx.tableExists(LOOKUP_FIGURES)) return;
  put(ctx, change(ctx.tableGet(LOOKUP_FIGURES, LOOKUPS) as unknown as LookupFigures));
}

function put(ctx: Context, figures: LookupFigures): void {
  ctx.tablePut(LOOKUP_FIGURES, LOOKUPS, figures as unknown as Term);
}
