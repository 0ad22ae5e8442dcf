/**
 * A crash-safe disk record, written as two consecutive copies because a crash corrupts at most the last record being
 * written. For values that must never be lost, such as the term in which a Raft member voted.
 */

import type { Context } from "./context.ts";
import { isDamaged } from "./damaged.ts";
import type { Term } from "./term.ts";

function copyOf(key: string): string {
  return `${key}/copy`;
}

/** Writes both copies. */
export function putDoubleWritten(ctx: Context, key: string, value: Term): void {
  // After a crash the copy may be all that is left, and the next crash could tear it while it is overwritten.
  if (isDamaged(ctx.diskGet(key))) ctx.diskPut(key, getDoubleWritten(ctx, key));
  ctx.diskPut(copyOf(key), value);
  ctx.diskPut(key, value);
}

/** Reads the last value written, or the previous one if a crash came between the copies; undefined if there is none. */
export function getDoubleWritten(ctx: Context, key: string): Term {
  const value = ctx.diskGet(key);
  if (!isDamaged(value)) return value;
  const copy = ctx.diskGet(copyOf(key));
  return isDamaged(copy) ? undefined : copy;
}
