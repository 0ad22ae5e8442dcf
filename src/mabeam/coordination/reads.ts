/**
 * Reading variables at three levels, and how the server keeps its promises.
 *
 * | level | promise |
 * |---|---|
 * | `linearizable` | everything decided before the call; costs a round trip to the log's servers, and no entry |
 * | `leased` | at most as old as the lease, by the clock of the node; unavailable where the log has been out of reach for longer |
 * | `cached` | whatever is known here, with its age |
 *
 * Every answer carries version and token, so that whoever acts on it can be refused where it is out of date.
 */

import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { type From, replyTo, tryCall } from "#beam/otp/index.ts";
import { readCurrentAsync } from "#foundation/consensus/index.ts";
import { READS_COPY } from "../variables/index.ts";
import { type CurrentValue, current } from "./client.ts";
import {
  type CoordinatorState,
  FRESH_ROW,
  type Freshness,
  GIVE_UP_TICKS,
  type OutstandingRead,
  RESUBMIT_TICKS,
  revised,
  TICK_US,
  VARIABLES_TABLE,
} from "./coordinator-state.ts";
import { VARIABLES } from "./server-name.ts";

/** Tag of the answers to reads. */
export const READ = "read";

export type ReadLevel = "linearizable" | "leased" | "cached";

/** `ageUs` bounds the staleness: the value includes everything decided at least that long ago. Null if no bound is known yet. */
export type ReadValue = CurrentValue & { readonly ageUs: number | null };

export type ReadResult =
  | readonly ["ok", ReadValue]
  /** `unavailable`: the promise of this level cannot be kept here and now. */
  | readonly ["error", "unknown_variable" | "unavailable"];

export function* read(ctx: Context, variable: string, level: ReadLevel): Blocking<ReadResult> {
  if (level === "linearizable") {
    const answer = yield* tryCall(ctx, VARIABLES, "read", (GIVE_UP_TICKS + 5) * TICK_US);
    if (!answer.ok || (answer.value as readonly Term[])[0] !== "ok") return ["error", "unavailable"];
  }
  const fresh = freshnessOf(ctx);
  const ageUs = fresh === undefined ? null : ctx.now() - fresh.atUs;
  if (level === "leased" && (fresh === undefined || ctx.now() - fresh.atUs > fresh.leaseUs)) {
    return ["error", "unavailable"];
  }
  const known = current(ctx, variable);
  return known === undefined ? ["error", "unknown_variable"] : ["ok", { ...known, ageUs }];
}

function freshnessOf(ctx: Context): Freshness | undefined {
  if (!ctx.tableExists(VARIABLES_TABLE)) return undefined;
  return ctx.tableGet(VARIABLES_TABLE, FRESH_ROW) as Freshness | undefined;
}

/** Requests a read index from the log. The answer goes to `from`, if a caller waits. */
export function beginRead(ctx: Context, state: CoordinatorState, from: From | null): CoordinatorState {
  if (from !== null && ctx.hasDefect(READS_COPY)) {
    replyTo(ctx, from, ["ok"]);
    return state;
  }
  const { tick, nextRead: id } = state;
  const read = { id, sinceTick: tick, sentTick: tick, sinceUs: ctx.now(), from };
  send(ctx, read);
  return revised(state, { reads: [...state.reads, read], nextRead: id + 1 });
}

function send(ctx: Context, { id }: OutstandingRead): void {
  // The read times out in the consensus server one tick before it would be retried.
  const timeoutUs = (RESUBMIT_TICKS - 1) * TICK_US;
  readCurrentAsync(ctx, { by: "read_index", timeoutUs, tag: [READ, id] });
}

/**
 * The consensus server here has applied everything decided before the read. Its notices came before this answer, so the copy
 * is complete up to when the read was asked for.
 */
export function readAnswered(
  ctx: Context,
  state: CoordinatorState,
  id: Term,
  result: Term,
): CoordinatorState {
  const read = state.reads.find((one) => one.id === id);
  if (read === undefined || (result as readonly Term[])[0] !== "ok") return state;
  const leaseUs = (state.args.leaseTicks ?? 0) * TICK_US;
  const known = freshnessOf(ctx);
  if (read.sinceUs > (known?.atUs ?? -1))
    ctx.tablePut(VARIABLES_TABLE, FRESH_ROW, { atUs: read.sinceUs, leaseUs });
  if (read.from !== null) replyTo(ctx, read.from, ["ok"]);
  return revised(state, { reads: state.reads.filter((one) => one !== read) });
}

/** What is due at a tick: asks again, gives up, and renews the lease when a third of it has passed. */
export function renewed(ctx: Context, state: CoordinatorState): CoordinatorState {
  const { tick } = state;
  const reads = state.reads
    .filter(({ sinceTick }) => tick - sinceTick < GIVE_UP_TICKS)
    .map((read) => (tick - read.sentTick < RESUBMIT_TICKS ? read : { ...read, sentTick: tick }));
  for (const read of reads) if (read.sentTick === tick) send(ctx, read);
  for (const { from, sinceTick } of state.reads)
    if (from !== null && tick - sinceTick >= GIVE_UP_TICKS) replyTo(ctx, from, ["error", "unavailable"]);
  const { leaseTicks = 0 } = state.args;
  const isDue = leaseTicks > 0 && tick % Math.max(1, Math.floor(leaseTicks / 3)) === 0;
  const next = state.reads.length === 0 ? state : revised(state, { reads });
  return isDue && !reads.some(({ from }) => from === null) ? beginRead(ctx, next, null) : next;
}
