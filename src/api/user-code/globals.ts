/**
 * A user's file sees replacements for the globals that would make its runs unrepeatable.
 *
 * | your code uses | what happens |
 * |---|---|
 * | `Date.now()`, `performance.now()`, `Math.random()` | In a process's callback they give virtual time and seeded numbers. Elsewhere they are errors. |
 * | `Math.exp`, `log`, `sin`, `pow` and the like, and `**` | They give the same bits in every JavaScript engine. `sin`, `cos` and `tan` take up to 10⁶ radians. |
 * | `new Date()`, timers, `async`, `Promise`, `crypto`, `Intl`, `fetch`, `globalThis` | An error says what to use instead. |
 *
 * Locale methods such as `toLocaleString` are not caught.
 *
 * @reference api Determinism
 */

import type { Context } from "#beam/kernel/index.ts";
import { ownTeamOf, recordPrinted } from "#mabeam/platform/index.ts";
import { isInCallback } from "../features/agent-callback.ts";
import type { Guard } from "./guard.ts";
import { POW, RELEASE, TICK, WATCH } from "./instrument.ts";
import { PORTABLE_MATH, pow } from "./math.ts";

const USE_TIMERS = "use ctx.sendAfter";
const USE_STATE = "keep state in a process";
const NO_IO = "a simulation has no input or output";

/** Each with what to do instead. */
const UNAVAILABLE: Readonly<Record<string, string>> = {
  setTimeout: USE_TIMERS,
  setInterval: USE_TIMERS,
  setImmediate: USE_TIMERS,
  queueMicrotask: USE_TIMERS,
  Promise: "to wait, write a generator and use yield*",
  crypto: "use ctx.draw",
  globalThis: USE_STATE,
  global: USE_STATE,
  self: "a process's own pid is ctx.self",
  window: USE_STATE,
  WeakRef: USE_STATE,
  FinalizationRegistry: USE_STATE,
  Intl: "its results depend on the host",
  Temporal: "use ctx.now()",
  navigator: NO_IO,
  process: NO_IO,
  fetch: NO_IO,
};

export function globalsFor(guard: Guard): Readonly<Record<string, unknown>> {
  const contextFor = (name: string): Context => {
    if (guard.context !== undefined) return guard.context;
    throw new Error(
      `${name} works only in a callback of a process, which has virtual time and seeded randomness`,
    );
  };
  // Standard output belongs to the command's own report.
  const log = (...values: readonly unknown[]): void => {
    if (guard.context && ownTeamOf(guard.context))
      recordPrinted(guard.context, values.map(printed).join(" "));
    console.warn(...values);
  };
  const hostMath = Object.getOwnPropertyNames(Math).map((name) => [name, Math[name as keyof Math]]);
  const adviceFor = (hint: string) => (): string =>
    hint === USE_TIMERS && isInCallback() && ownTeamOf(guard.context)
      ? "use sendToSelf(ctx, afterMs, message)"
      : hint;
  return {
    ...Object.fromEntries(
      Object.entries(UNAVAILABLE).map(([name, hint]) => [name, unavailable(name, adviceFor(hint))]),
    ),
    Math: Object.freeze({
      ...Object.fromEntries(hostMath),
      ...PORTABLE_MATH,
      random: () => contextFor("Math.random()").draw("Math.random") / 2 ** 32,
    }),
    Date: unavailable("Date", "use ctx.now() or Date.now()", {
      now: () => Math.floor(contextFor("Date.now()").systemTimeUs() / 1_000),
    }),
    performance: unavailable("performance", "use ctx.now() or performance.now()", {
      now: () => contextFor("performance.now()").now() / 1_000,
    }),
    console: { ...console, log, info: log, debug: log },
    [TICK]: guard.tick,
    [WATCH]: guard.watchCall,
    [RELEASE]: guard.releaseCall,
    [POW]: (...operands: number[]) => operands.reduceRight((exponent, base) => pow(base, exponent)),
  };
}

function printed(value: unknown): string {
  try {
    return typeof value === "object" ? JSON.stringify(value) : String(value);
  } catch {
    return "[a value that JSON cannot write]";
  }
}

export function unavailable(
  name: string,
  hint: string | (() => string),
  members: Readonly<Record<PropertyKey, unknown>> = {},
): unknown {
  const refuse = (): never => {
    throw new Error(
      `${name} is not available in simulated code: ${typeof hint === "string" ? hint : hint()}`,
    );
  };
  return new Proxy(class {}, {
    get: (_target, key) => (Object.hasOwn(members, key) ? members[key] : refuse()),
    set: refuse,
    apply: refuse,
    construct: refuse,
  });
}
