/**
 * The client API of the replicated log, through the local consensus server.
 *
 * A client identifies each command by (session, sequence) and keeps that id on retry, so the command executes once and always
 * returns the same result. `timeout` means that the outcome is unknown.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { TIME_TABLE } from "./advance.ts";
import type { Configuration, Order } from "./entry.ts";
import { outgoingCommand } from "./outgoing.ts";
import type { Role } from "./raft-state.ts";
import type { ReadBy } from "./reading.ts";
import { CONSENSUS } from "./server-state.ts";

/** A command with its id. At most SESSION_WINDOW sequences of one session may be outstanding at once. */
export interface Submit {
  readonly session: string;
  readonly sequence: number;
  readonly command: Term;
  readonly timeoutUs: number;
  /** `logTimeUs` when the command got its id. A retry in a later call must pass the same value. Default: now. */
  readonly issuedUs?: number;
}

/**
 * `ok` has the state machine's answer and the index at which the command was executed. `timeout`: it may have been, or may still
 * be, executed. `no_leader`, `no_server`, `overloaded`: this call did not forward it to any leader.
 * `stale_sequence`: the session is far past this sequence and the answer is forgotten. `session_expired`: it is forgotten because
 * the session was idle for `SESSION_TTL_US`. In both cases the command may have been executed, and is not executed again.
 */
export type SubmitResult =
  | readonly ["ok", answer: Term, index: number]
  | readonly [
      "error",
      "timeout" | "no_leader" | "no_server" | "overloaded" | "stale_sequence" | "session_expired",
    ];

/**
 * `read_index`: the leader confirms with a quorum that it still leads, in one round trip. `lease`: an unexpired leader lease is
 * enough and needs no messages. This is correct while no clock drifts by more than `clockDriftMaxPpm`.
 */
export interface ReadOptions {
  readonly by: ReadBy;
  readonly timeoutUs: number;
}

/** The state after entry `index`. It includes every command executed before the read was requested. */
export interface CurrentRead {
  readonly index: number;
  readonly state: Term;
  /** How the read was confirmed. A lease read falls back to the read index when there is no lease. */
  readonly by: ReadBy;
}

/** A read changes nothing, so whatever the error, asking again is harmless. */
export type ReadResult =
  readonly ["ok", CurrentRead] | readonly ["error", "timeout" | "no_leader" | "no_server" | "overloaded"];

/** A server's local state, which may lag behind the cluster. */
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
 * The subscriber first receives `["consensus", "state", index, machineState]` and `["consensus", "leader", isLeader, term]`. It
 * then receives `["consensus", "notice", index, notice]` for each notice of a later entry, in log order, and the leader message
 * whenever this server gains or loses leadership. A server that installs a snapshot sends `["consensus", "state", …]` again
 * instead of the notices that the snapshot covers. A restarted server has no subscribers, so a process that may outlive it must
 * monitor "consensus" and subscribe again.
 *
 * With `topics`, only those notices are sent whose tag (of a tuple) or `event` field (of a record) is among them.
 */
export function subscribe(ctx: Context, topics?: readonly string[]): void {
  cast(ctx, CONSENSUS, topics === undefined ? ["subscribe", ctx.self] : ["subscribe", ctx.self, topics]);
}

/**
 * As `readCurrent` without waiting: `["consensus", "answer", tag, ReadResult]` comes later, after the notices of all entries
 * that the result includes. It never comes if the local server is down or crashes meanwhile.
 */
export function readCurrentAsync(
  ctx: Context,
  { by, timeoutUs, tag }: ReadOptions & { readonly tag: Term },
): void {
  cast(ctx, CONSENSUS, ["read_async", by, timeoutUs, ctx.self, tag]);
}
