/**
 * A record that no crash can take away: written twice, one copy after the other, because a crash damages at most the record that
 * was being written last. For what a process must never forget, like the term it has voted in.
 */

import type { Context } from "./context.ts";
import { isDamaged } from "./damaged.ts";
import type { Term } from "./term.ts";

function copyOf(key: string): string {
  return `${key}/copy`;
}

/** Writes both copies. */
export function putDoubleWritten(ctx: Context, key: string, value: Term): void {
  ctx.diskPut(copyOf(key), value);
  ctx.diskPut(key, value);
}

/** What was written last, or what was there before when a crash has come between the copies; undefined: nothing. */
export function getDoubleWritten(ctx: Context, key: string): Term {
  const value = ctx.diskGet(key);
  if (!isDamaged(value)) return value;
  const copy = ctx.diskGet(copyOf(key));
  return isDamaged(copy) ? undefined : copy;
}
