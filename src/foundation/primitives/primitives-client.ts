/** The client API and read-only view of locks and barriers. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Process, Term } from "#beam/kernel/index.ts";
import { serverStateOf, tryCall } from "#beam/otp/index.ts";
import { BARRIER } from "./barrier-machine.ts";
import type { Claim } from "./claim.ts";
import { LOCK } from "./lock-machine.ts";
import { PRIMITIVES, type PrimitivesState } from "./primitives-server.ts";

/** A held lock. The holder passes the fencing token with each action, and the resource refuses one older than the last it saw. */
export type HeldLock = { readonly name: string; readonly token: number };

/**
 * `held`: the lock is taken, and the caller chose not to wait. `timeout`: the request is abandoned, and a late grant is released.
 * `not_holder`: the lease had already expired. `no_server`: the node's lock server is down.
 */
export type LockError = "held" | "timeout" | "not_holder" | "no_server";

/** `broken`: another waiter has gone. `[parties, n]`: the barrier already exists, for n parties. */
export type BarrierError = "timeout" | "broken" | readonly ["parties", number] | "no_server";

const TIMEOUT_US = 5_000_000;
/** Extra time for the local server's reply to arrive after a request has timed out. */
const GRACE_US = 10_000;

/**
 * Acquires a lock for the calling process, until it releases the lock or exits. Waiting for a holder is optional. If the lock is
 * lost, the process receives `["primitives", "lock_lost", name, token]` before another one gets it.
 */
export function* acquireLock(
  ctx: Context,
  name: string,
  {
    timeoutUs = TIMEOUT_US,
    isPatient = true,
  }: { readonly timeoutUs?: number; readonly isPatient?: boolean } = {},
): Blocking<Result<HeldLock, LockError>> {
  const answer = yield* ask<number, LockError>(ctx, ["claim", LOCK, name, isPatient, timeoutUs], timeoutUs);
  return answer.ok ? ok({ name, token: answer.value }) : answer;
}

/** Releases a lock. Even after `timeout`, the lock will eventually be free. */
export function releaseLock(
  ctx: Context,
  { name, token }: HeldLock,
  timeoutUs = TIMEOUT_US,
): Blocking<Result<number, LockError>> {
  return ask(ctx, ["release", LOCK, name, token, timeoutUs], timeoutUs);
}

/** Waits until `parties` processes of the cluster have reached this barrier. Returns a number that identifies this opening. */
export function awaitBarrier(
  ctx: Context,
  name: string,
  parties: number,
  timeoutUs = TIMEOUT_US,
): Blocking<Result<number, BarrierError>> {
  return ask(ctx, ["claim", BARRIER, name, parties, timeoutUs], timeoutUs);
}

function* ask<T, E>(ctx: Context, request: Term, timeoutUs: number): Blocking<Result<T, E | "no_server">> {
  const answer = yield* tryCall(ctx, PRIMITIVES, request, timeoutUs + GRACE_US);
  if (!answer.ok) return err("no_server");
  const [outcome, value] = answer.value as readonly [string, Term];
  return outcome === "ok" ? ok(value as T) : err(value as E);
}

/** What the processes of a node want and hold. */
export interface PrimitivesView {
  readonly claims: readonly Claim[];
}

/** The view of a server of locks and barriers; undefined for any other process. Does not touch the run. */
export function readPrimitives(process: Process): PrimitivesView | undefined {
  const server = serverStateOf(process);
  return server?.module === PRIMITIVES ? (server.state as PrimitivesState) : undefined;
}
