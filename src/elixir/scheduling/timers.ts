/**
 * The rule for all timers and timeouts of Elixir processes. As on the BEAM, one ends with the first millisecond of the clock
 * that begins after its time has passed, so `Process.sleep(5)` moves the clock by 6. A time of 0 is due at once.
 */

import type { Context, Timing } from "#beam/kernel/index.ts";
import { ELIXIR, type Settings } from "../runtime/execution.ts";

export const TICK_US = 1000;

/** Timers are exact in the console of a TypeScript scenario. */
export const roundsTimers = (ctx: Context): boolean =>
  !(ctx.code.get(ELIXIR)?.callbacks as Settings | undefined)?.hasExactTimers;

export const tickAfter = (timeUs: number): number => (Math.floor(timeUs / TICK_US) + 1) * TICK_US;

/** Processes of TypeScript code on the same node keep their exact timers. */
export const MILLISECOND_TIMERS: Timing = {
  timerUs(node, process, us) {
    if (process.entry.module !== ELIXIR) return us;
    const nowUs = node.localUs(node.spentUs);
    return tickAfter(nowUs + us) - nowUs;
  },
};
