/** Timers. Elixir counts milliseconds, and the kernel microseconds. */

import type { Context, Pid, Ref, Term } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import type { Code } from "../runtime/machine.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { roundsTimers, TICK_US } from "../scheduling/timers.ts";
import { isPid } from "../terms/kinds.ts";
import { EMPTY } from "../terms/lists.ts";
import { integerArgument } from "./arguments.ts";
import type { Functions, NativeModule } from "./native-module.ts";
import { localPidArgument, optionsArgument, refArgument } from "./process-arguments.ts";
import { monotonicUs } from "./time.ts";

/** The kernel's time in microseconds must stay a safe integer. */
const DELAY_MAX_MS = 2 ** 42;

function destination(ctx: Context, to: Term): Pid | string {
  if (typeof to === "string") return to;
  return isPid(to) ? localPidArgument(ctx, to, 2) : badArgument(2, "not a pid or an atom");
}

/** A timer for a point in time is due in that very millisecond, so it must not be rounded into the next. */
function delayUntilUs(ctx: Context, timeMs: number): number {
  const leftUs = Math.max(0, 1000 * timeMs - monotonicUs());
  return roundsTimers(ctx) && leftUs > 1 ? leftUs - 1 : leftUs;
}

const sinceTickUs = (ctx: Context): number => (ctx.now() + Math.floor(ctx.leadUs())) % TICK_US;

/** As on the BEAM, it counts from the next millisecond, so a new timer has just its own time left. */
function leftMs(ctx: Context, leftUs: number): number {
  if (!roundsTimers(ctx)) return Math.ceil(leftUs / 1000);
  return Math.max(0, Math.floor((sinceTickUs(ctx) + leftUs) / TICK_US) - 1);
}

/** Sets a timer for `period` after the beginning of this millisecond, so that one which repeats does not drift. */
const repeatAfter = onSharedState((ctx, period, message) => {
  const periodUs = 1000 * integerArgument(period, 1, 1, DELAY_MAX_MS);
  const delayUs = roundsTimers(ctx) ? Math.max(1, periodUs - TICK_US + 1 - sinceTickUs(ctx)) : periodUs;
  return ctx.sendAfter(delayUs, ctx.self, message);
});

const starter = (start: "sendAfter" | "startTimer"): Code =>
  onSharedState((ctx, ...[time, to, message, options = EMPTY]) => {
    const delayUs =
      optionsArgument(options, 4, ["abs"]).get("abs") === true
        ? delayUntilUs(ctx, integerArgument(time, 1, -DELAY_MAX_MS, DELAY_MAX_MS))
        : 1000 * integerArgument(time, 1, 0, DELAY_MAX_MS);
    return ctx[start](delayUs, destination(ctx, to), message);
  });

const reader = (tag: string, read: (ctx: Context, ref: Ref) => number | false): Code =>
  onSharedState((ctx, ref, given = EMPTY) => {
    const options = optionsArgument(given, 2, ["async", "info"]);
    const leftUs = read(ctx, refArgument(ref));
    const left = leftUs !== false && leftMs(ctx, leftUs);
    if (options.get("info") === false) return "ok";
    if (options.get("async") !== true) return left;
    ctx.send(ctx.self, [tag, ref, left]);
    return "ok";
  });

const sendAfter = starter("sendAfter");
const startTimer = starter("startTimer");
const cancelTimer = reader("cancel_timer", (ctx, ref) => ctx.cancelTimer(ref));
const readTimer = reader("read_timer", (ctx, ref) => ctx.readTimer(ref));

const SHARED: Functions = {
  "cancel_timer/1": cancelTimer,
  "cancel_timer/2": cancelTimer,
  "read_timer/1": readTimer,
};

export const TIMER_MODULES: readonly NativeModule[] = [
  { name: "Elixir.Process", blocking: SHARED },
  { name: "elixir_process", blocking: { "repeat_after/2": repeatAfter } },
  {
    name: "erlang",
    blocking: {
      ...SHARED,
      "read_timer/2": readTimer,
      "send_after/3": sendAfter,
      "send_after/4": sendAfter,
      "start_timer/3": startTimer,
      "start_timer/4": startTimer,
    },
  },
];
