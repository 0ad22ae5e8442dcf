/** Public API: cluster-wide locks, barriers and counters. */

import { err, ok } from "#beam/base/index.ts";
import { isTagged } from "#beam/kernel/index.ts";
import * as primitives from "#foundation/primitives/index.ts";
import { count, readShared, SHARED_DATA } from "#foundation/shared-data/index.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import { requireName, requirePlatform } from "./features/on-platform.ts";
import type { Blocking, Context, Result } from "./processes.ts";
import type { PlatformResult } from "./services.ts";

/** Each holder gets a larger fencing token than the one before it. */
type HeldLock = { readonly name: string; readonly token: number };

interface Waiting {
  /** Default: 5 virtual seconds. */
  readonly timeoutUs?: number;
}

const TIMEOUT_US = 5_000_000;
const TIMEOUT_MAX_US = 3_600_000_000;
const PARTIES_MAX = 10_000;

const SERVERS = {
  lock: primitives.PRIMITIVES,
  barrier: primitives.PRIMITIVES,
  counter: SHARED_DATA,
} as const;

const PROBLEMS: Readonly<Record<string, string>> = {
  timeout: "the time ran out",
  not_holder: "the lock was released or lost before",
  broken: "another process that waited is gone",
  parties: "others wait at it for another number of parties",
  storage_failed: "the disk refused the change",
};

function requireNeed(ctx: Context, caller: string, need: keyof typeof SERVERS, name: string): void {
  requirePlatform(ctx, caller);
  if (!ctx.code.has(SERVERS[need]))
    throw new Error(`${caller}: no server for it runs; add needs: ["${need}"] to your defineFeature`);
  requireName(caller, `the ${need}'s name`, name);
}

function timeoutIn(caller: string, options: Waiting): number {
  refuseUnknown(caller, options, ["timeoutUs"]);
  return wholeNumber("timeoutUs", options.timeoutUs ?? TIMEOUT_US, 1, TIMEOUT_MAX_US);
}

function explained<T>(name: string, result: Result<T>): PlatformResult<T> {
  if (result.ok) return result;
  const type = isTagged(result.error, "parties") ? "parties" : String(result.error);
  const problem = PROBLEMS[type];
  return problem === undefined
    ? err({ type: "unavailable", message: `${name}: this node's server did not answer` })
    : err({ type, message: `${name}: ${problem}` });
}

/**
 * Waits for a cluster-wide lock, which the caller keeps until it releases it or ends. If its node cannot renew the lease
 * of 1.6 s, it gets `["primitives", "lock_lost", name, token]`, and the next in line gets the lock.
 *
 * @example
 * const feature = defineFeature({ id: "reports", needs: ["lock"] });
 * // In a process on the platform:
 * (yield* acquireLock(ctx, "report")).ok; // => true
 * const again = yield* acquireLock(ctx, "report", { timeoutUs: 100_000 });
 * !again.ok && again.error.type; // => "timeout"
 */
export function* acquireLock(
  ctx: Context,
  name: string,
  options: Waiting = {},
): Blocking<PlatformResult<HeldLock>> {
  requireNeed(ctx, "acquireLock", "lock", name);
  const timeoutUs = timeoutIn("acquireLock", options);
  return explained(name, yield* primitives.acquireLock(ctx, name, { timeoutUs }));
}

/**
 * Releases a lock that `acquireLock` gave. It fails with "not_holder" if the lock was lost.
 *
 * @example
 * const feature = defineFeature({ id: "reports", needs: ["lock"] });
 * // In a process on the platform:
 * const lock = yield* acquireLock(ctx, "report");
 * lock.ok && (yield* releaseLock(ctx, lock.value)).ok; // => true
 */
export function* releaseLock(ctx: Context, lock: HeldLock): Blocking<PlatformResult<null>> {
  requireNeed(ctx, "releaseLock", "lock", lock?.name);
  const released = explained(lock.name, yield* primitives.releaseLock(ctx, lock));
  return released.ok ? ok(null) : released;
}

/**
 * Waits until `parties` processes of the cluster wait at this barrier. It fails with "timeout", with "broken" if one of
 * them ends or gives up, or with "parties" if they disagree on the number. It can be used again afterwards.
 *
 * @example
 * const feature = defineFeature({ id: "rounds", needs: ["barrier"] });
 * // In a process on the platform:
 * (yield* awaitBarrier(ctx, "round", 1)).ok; // => true
 * (yield* awaitBarrier(ctx, "round", 2, { timeoutUs: 100_000 })).ok; // => false
 */
export function* awaitBarrier(
  ctx: Context,
  name: string,
  parties: number,
  options: Waiting = {},
): Blocking<PlatformResult<null>> {
  requireNeed(ctx, "awaitBarrier", "barrier", name);
  wholeNumber("parties", parties, 1, PARTIES_MAX);
  const passed = explained(
    name,
    yield* primitives.awaitBarrier(ctx, name, parties, timeoutIn("awaitBarrier", options)),
  );
  return passed.ok ? ok(null) : passed;
}

/**
 * Adds a whole number, which may be negative, to a CRDT counter, and gives the total that this node knows. It works
 * during a partition; the nodes agree again after it.
 *
 * @example
 * const feature = defineFeature({ id: "visits", needs: ["counter"] });
 * // In a process on the platform:
 * yield* addToCounter(ctx, "visits", 3); // => { ok: true, value: 3 }
 */
export function* addToCounter(ctx: Context, name: string, amount = 1): Blocking<PlatformResult<number>> {
  requireNeed(ctx, "addToCounter", "counter", name);
  wholeNumber("amount", amount, -Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  return explained(name, yield* count(ctx, name, amount, "pn_counter"));
}

/**
 * The total of a counter as this node knows it, which is 0 before the first addition.
 *
 * @example
 * const feature = defineFeature({ id: "visits", needs: ["counter"] });
 * // In a process on the platform:
 * yield* readCounter(ctx, "visits"); // => { ok: true, value: 0 }
 */
export function* readCounter(ctx: Context, name: string): Blocking<PlatformResult<number>> {
  requireNeed(ctx, "readCounter", "counter", name);
  const read = yield* readShared(ctx, name);
  return !read.ok && read.error === "not_found" ? ok(0) : explained(name, read as Result<number>);
}
