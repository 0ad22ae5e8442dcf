/** Public API: service discovery, and calls that survive a failed service. */

import { err, ok } from "#beam/base/index.ts";
import { exitReasonOf, formatTerm, isBlocking, Raise } from "#beam/kernel/index.ts";
import { lookupService } from "#foundation/service-discovery/index.ts";
import { requireName, requirePlatform } from "./features/on-platform.ts";
import { BACKGROUND } from "./features/runtime.ts";
import type { Blocking, Context, Pid, Term } from "./processes.ts";

/**
 * A value, or why the platform could not give it: `type` is for programs and `message` for people.
 *
 * @example
 * // In a process on the platform:
 * const found: PlatformResult<Pid> = lookup(ctx, "nobody");
 * found; // => { ok: false, error: { type: "service_not_found", message: "nobody is not registered on n1" } }
 */
export type PlatformResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: Failure };

type Failure = { readonly type: string; readonly message: string };

/**
 * Finds a service of this node in the registry, without waiting. It fails with "service_not_found", or with
 * "service_unresponsive" while the service misses its health checks.
 *
 * @example
 * // In a process on the platform:
 * lookup(ctx, "config_server"); // => { ok: true, value: ctx.whereis("config_server") }
 */
export function lookup(ctx: Context, service: string): PlatformResult<Pid> {
  requirePlatform(ctx, "lookup");
  requireName("lookup", "the service's name", service);
  const found = lookupService(ctx, service);
  return found.ok ? ok(found.value) : err({ type: found.error.type, message: found.error.message });
}

/**
 * Runs `use` with the service's pid. If `lookup` fails, or `use` exits as a `call` does on a timeout or crash
 * ("call_failed"), the result is that of `fallback`.
 *
 * @example
 * // In a process on the platform:
 * const get = (pid: Pid) => call(ctx, pid, "get", 100_000);
 * yield* withServiceFallback(ctx, "counter", get, () => -1); // => 0
 * yield* withServiceFallback(ctx, "nobody", get, () => -1); // => -1
 */
export function* withServiceFallback<T>(
  ctx: Context,
  service: string,
  use: (pid: Pid) => Blocking<T> | T,
  fallback: (error: Failure) => Blocking<T> | T,
): Blocking<T> {
  requirePlatform(ctx, "withServiceFallback");
  if (typeof use !== "function" || typeof fallback !== "function")
    throw new Error(
      "withServiceFallback takes ctx, a service's name, a function that uses it, and a fallback function",
    );
  const found = lookup(ctx, service);
  if (!found.ok) return yield* resultOf(fallback(found.error));
  try {
    return yield* resultOf(use(found.value));
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    const message = `the call to ${service} failed: ${formatTerm(exitReasonOf(raised), 200)}`;
    return yield* resultOf(fallback({ type: "call_failed", message }));
  }
}

function* resultOf<T>(result: Blocking<T> | T): Blocking<T> {
  return isBlocking(result) ? yield* result as Blocking<T> : (result as T);
}

/**
 * Runs `[module, function, args]` in a linked process, and sends the caller `[function, result]`. This is how code that
 * must not wait, such as an agent's hook, uses a function that does.
 *
 * @example
 * const reader: Module = { name: "reader", functions: { count: (ctx: Context) => call(ctx, "counter", "get") } };
 * // In a process on the platform:
 * runInBackground(ctx, ["reader", "count", []]);
 * yield* receive((message) => isTagged(message, "count")); // => ["count", 0]
 */
export function runInBackground(
  ctx: Context,
  work: readonly [module: string, fn: string, args: readonly Term[]],
): Pid {
  requirePlatform(ctx, "runInBackground");
  if (!Array.isArray(work) || !Array.isArray(work[2]))
    throw new Error("runInBackground takes ctx and [module, function, [arguments]]");
  const [module, fn] = work;
  if (ctx.code.get(module)?.functions?.[fn] === undefined)
    throw new Error(`runInBackground: no module "${module}" in a feature's modules has a function "${fn}"`);
  return ctx.spawn([BACKGROUND, "run", [ctx.self, work]], { link: true, label: `${module}.${fn}` });
}
