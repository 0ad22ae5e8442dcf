/**
 * The client API of the replicated log, through the local consensus server.
 *
 * A client identifies each command by (session, sequence) and keeps that id on retry, so the command executes once and always
 * returns the same result. `timeout` means that the outcome is unknown.
 */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import { cast } from "../../../engine/otp/index.ts";
import { TIME_TABLE } from "./advance.ts";
import type { Configuration, Order } from "./entry.ts";
import { outgoingCommand } from "./outgoing.ts";
import type { Role } from "./raft-state.ts";
import type { ReadBy } from "./reading.ts";
import { CONSENSUS } from "./server-state.ts";

/** A command with its name. At most SESSION_WINDOW sequences of one session may be outstanding at once. */
export interface Submit {
  readonly session: string;
  readonly sequence: number;
  readonly command: Term;
  readonly timeoutUs: number;
  /** `logTimeUs` when the command got its name; to be kept by whoever asks again in another call. Default: now. */
  readonly issuedUs?: number;
}

/**
 * `ok` with the machine's answer and the index at which the command was performed. `timeout`: it may have been, or
 * may still be, performed. `no_leader`, `no_server`, `overloaded`: it was not handed to any leader by this call.
 * `stale_sequence`: the session is far past this sequence and its answer is forgotten. `session_expired`: so it is because nothing
 * was heard of the session for `SESSION_TTL_US`. Both times the command may have been performed, and is not performed again.
 */
export type SubmitResult =
  | readonly ["ok", answer: Term, index: number]
  | readonly [
      "error",
      "timeout" | "no_leader" | "no_server" | "overloaded" | "stale_sequence" | "session_expired",
    ];

/**
 * `read_index`: the leader makes sure that a quorum still follows it, one round trip. `lease`: the leader's lease is enough
 * while it runs, and costs nothing; exact as long as no clock is further off than `clockDriftMaxPpm`.
 */
export interface ReadOptions {
  readonly by: ReadBy;
  readonly timeoutUs: number;
}

/** The state after entry `index`: everything that was performed before the read was asked for is in it. */
export interface CurrentRead {
  readonly index: number;
  readonly state: Term;
  /** How it was made sure; a read by lease falls back to the read index where there is none. */
  readonly by: ReadBy;
}

/** A read changes nothing, so whatever the error, asking again is harmless. */
export type ReadResult =
  | readonly ["ok", CurrentRead]
  | readonly ["error", "timeout" | "no_leader" | "no_server" | "overloaded"];

/** What a server knows by itself, which may be behind the cluster. */
export interface LocalRead {
  readonly index: number;
  readonly state: Term;
  readonly role: Role["kind"];
  readonly term: number;
  readonly leader: number | null;
  readonly configuration: Configuration;
  /** The configuration is committed. */
  readonly isSettled: boolean;
}

/** Default of `submitAsync`. */
const ASYNC_TIMEOUT_US = 5_000_000;

/** The time of the log as far as it is known on this node, in µs; 0 when there is no server or nothing is applied yet. */
export function logTimeUs(ctx: Context): number {
  return ctx.tableExists(TIME_TABLE) ? ((ctx.tableGet(TIME_TABLE, "log") as number | undefined) ?? 0) : 0;
}

/**
 * As `submit` without waiting: `["consensus", "answer", tag, SubmitResult]` comes later. It never comes when the
 * local server is not there or crashes meanwhile, so keep a timer of your own.
 */
export function submitAsync(
  ctx: Context,
  request: Omit<Submit, "timeoutUs"> & {
    readonly tag: Term;
    readonly timeoutUs?: number;
    readonly order?: Order | undefined;
  },
): void {
  const { session, sequence, tag, order, timeoutUs = ASYNC_TIMEOUT_US, issuedUs = logTimeUs(ctx) } = request;
  const command = outgoingCommand(ctx, request);
  const message = ["submit_async", session, sequence, command, timeoutUs, issuedUs, ctx.self, tag];
  cast(ctx, CONSENSUS, order === undefined ? message : [...message, order]);
}

/**
 * First `["consensus", "state", index, machineState]` and `["consensus", "leader", isLeader, term]`; then for each
 * notice of a later entry, in log order, `["consensus", "notice", index, notice]`, and the leader message whenever
 * this server begins or ceases to lead. A server that was far behind goes on from a snapshot, and tells
 * `["consensus", "state", …]` again instead of the notices that it stands for. A restarted server knows no subscribers: who may outlive it monitors
 * "consensus" and subscribes again.
 *
 * With `topics`, only those notices are sent whose tag (of a tuple) or `event` field (of a record) is among them.
 */
export function subscribe(ctx: Context, topics?: readonly string[]): void {
  cast(ctx, CONSENSUS, topics === undefined ? ["subscribe", ctx.self] : ["subscribe", ctx.self, topics]);
}

/**
 * As `readCurrent` without waiting: `["consensus", "answer", tag, ReadResult]` comes later, behind the notices of all entries
 * that are in it. It never comes when the local server is not there or crashes meanwhile.
 */
export function readCurrentAsync(
  ctx: Context,
  { by, timeoutUs, tag }: ReadOptions & { readonly tag: Term },
): void {
  cast(ctx, CONSENSUS, ["read_async", by, timeoutUs, ctx.self, tag]);
}
