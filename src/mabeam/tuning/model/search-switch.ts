/** The parameter `tuning`, as the agents see it. */

import type { Context } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { TUNING_BUGS } from "./bugs.ts";

/** Has a value with `tuning=off`. */
export const SEARCH_OFF = defineHook<true>("search_off");

/** Whether agents run trials and make proposals of their own. */
export function isSearchOn(ctx: Context): boolean {
  return SEARCH_OFF.valuesIn(ctx).length === 0 || ctx.hasDefect(TUNING_BUGS.ignoresOff);
}
