/** The client API and read-only view of locks and barriers. */

import { err, ok, type Result } from "../../../engine/base/index.ts";
import type { Blocking, Context, Process, Term } from "../../../engine/kernel/index.ts";
import { serverStateOf, tryCall } from "../../../engine/otp/index.ts";
import { BARRIER } from "./barrier-machine.ts";
import type { Claim } from "./claim.ts";
import { LOCK } from "./lock-machine.ts";
import { PRIMITIVES, type PrimitivesState } from "./primitives-server.ts";

/** A lock that is held. Whoever acts under it shows the token, and the resource refuses one that is older than the last. */
export type HeldLock = { readonly name: string; readonly token: number };

/**
 * `held`: somebody has it, and the caller did not want to wait. `timeout`: not within the time; it is given up, and if it
 * comes later it is given back. `not_holder`: the lease was over before. `no_server`: nobody serves locks here now.
 */
export type LockError = "held" | "timeout" | "not_holder" | "no_server";

/** `broken`: another one who waited is gone. `[parties, n]`: this barrier is for n. */
export type BarrierError = "timeout" | "broken" | readonly ["parties", number] | "no_server";

const TIMEOUT_US = 5_000_000;
/** How long the answer to a request whose time is up may take from the local server. */
const GRACE_US = 10_000;

/**
 * Acquires a lock for the calling process, which keeps it until it releases it or ends. Who does not want to wait for a
 * holder says so. `["primitives", "lock_lost", name, token]` comes when the lock is lost, before another one has it.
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

/** Gives a lock up. After `timeout` it is going to be free all the same. */
export function releaseLock(
  ctx: Context,
  { name, token }: HeldLock,
  timeoutUs = TIMEOUT_US,
): Blocking<Result<number, LockError>> {
  return ask(ctx, ["release", LOCK, name, token, timeoutUs], timeoutUs);
}

/** Waits until `parties` processes of the cluster wait at this barrier; the number of its opening. */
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
