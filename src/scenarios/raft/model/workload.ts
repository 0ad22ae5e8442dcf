/**
 * Register clients: processes that read, write and compare-and-set registers on the replicated log, one operation at a time,
 * and emit each invocation and its outcome for the history.
 *
 * Invariants
 * - All choices come from the node's own random streams. Each written value is unique within a run.
 * - A client is one session: after it or its node restarts, it continues as a new session, and the outcome of a pending
 *   operation stays unknown. A retried operation keeps its sequence number, so it takes effect at most once.
 * - At least `THINK_MIN_US` pass between two operations of a client, so that their timestamps show their order.
 */

import {
  type Become,
  type Blocking,
  become,
  type Context,
  emit,
  type Module,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import type { ChildSpec } from "#beam/otp/index.ts";
import type { Invoked, Json, Returned } from "#beam/world/client-events.ts";
import {
  logTimeUs,
  type ReadOptions,
  readCurrent,
  readLocal,
  type SubmitResult,
  submit,
} from "#foundation/consensus/index.ts";
import { type Registers, registerIn } from "./register-machine.ts";

const REGISTER_CLIENT = "register_client";

export type ClientConfig = {
  /** The client's name in the history, where it is combined with its incarnation. */
  readonly name: string;
  readonly keys: number;
  /** Mean pause between two operations. */
  readonly thinkUs: number;
  /** How long one attempt waits for its answer; there are two. */
  readonly timeoutUs: number;
  /** The percentage of operations that are local, possibly stale reads. */
  readonly staleReadsPercent: number;
  /** The percentages of linearizable reads that use the read index and the leader lease. */
  readonly indexReadsPercent: number;
  readonly leaseReadsPercent: number;
};

const THINK_MIN_US = 1_000;
const ATTEMPTS = 2;

/** What a client knows between two operations. */
type Session = {
  readonly client: string;
  readonly sequence: number;
  /** Last value it saw in each register, as guesses for compare-and-set. */
  readonly seen: { readonly [key: string]: Term };
  /** The log index of the latest reply. A local read below it would violate monotonic reads. */
  readonly index: number;
};

type Wish = Pick<Invoked, "op" | "key" | "value">;
type Ended = Pick<Returned, "outcome" | "result"> & { readonly index: number };

function start(ctx: Context, config: ClientConfig): Become {
  ctx.setLabel(config.name);
  const client = `${config.name}@${ctx.nodeIncarnation}.${ctx.self.serial}`;
  return become(REGISTER_CLIENT, "turn", [config, { client, sequence: 1, seen: {}, index: 0 }]);
}

/** Runs one operation and loops, carrying over only the session. */
function* turn(ctx: Context, config: ClientConfig, session: Session): Blocking<Become> {
  const { thinkUs } = config;
  yield* receiveWithin(THINK_MIN_US + ctx.drawBetween("think", 0, 2 * thinkUs), () => false);
  const { client, sequence: id } = session;
  const wish = choose(ctx, config, session);
  emit(ctx, "client.invoked", { client, id, ...wish });
  const { outcome, result, index } = yield* carryOut(ctx, config, session, wish);
  emit(ctx, "client.returned", { client, id, outcome, result });
  const isRead = outcome === "ok" && wish.op !== "write" && wish.op !== "cas";
  const seen = isRead ? { ...session.seen, [wish.key]: result } : session.seen;
  const next: Session = { client, sequence: id + 1, seen, index: Math.max(session.index, index) };
  return become(REGISTER_CLIENT, "turn", [config, next]);
}

function* carryOut(ctx: Context, config: ClientConfig, session: Session, wish: Wish): Blocking<Ended> {
  const { indexReadsPercent, leaseReadsPercent, timeoutUs } = config;
  if (wish.op === "read_stale") return yield* readStale(ctx, wish.key, session);
  const way = wish.op === "read" ? ctx.drawBetween("way", 1, 100) : Number.POSITIVE_INFINITY;
  if (way <= indexReadsPercent) return yield* readPast(ctx, wish.key, { by: "read_index", timeoutUs });
  if (way <= indexReadsPercent + leaseReadsPercent)
    return yield* readPast(ctx, wish.key, { by: "lease", timeoutUs });
  return yield* perform(ctx, commandOf(wish), { ...session, timeoutUs });
}

/** Half reads, the rest writes and compare-and-sets in equal parts; and stale reads once something has been seen. */
function choose(ctx: Context, config: ClientConfig, { client, sequence, seen, index }: Session): Wish {
  const key = `r${ctx.drawBetween("key", 1, config.keys)}`;
  const isStale = ctx.drawBetween("stale", 1, 100) <= config.staleReadsPercent;
  const kind = ctx.drawBetween("op", 1, 4);
  if (isStale && index > 0) return { op: "read_stale", key, value: null };
  if (kind <= 2) return { op: "read", key, value: null };
  const fresh = `${client}:${sequence}`;
  if (kind === 3) return { op: "write", key, value: fresh };
  return { op: "cas", key, value: [(seen[key] ?? null) as Json, fresh] };
}

function commandOf({ op, key, value }: Wish): Term {
  if (op === "cas") return ["cas", key, ...(value as readonly Json[])];
  return op === "write" ? ["write", key, value] : ["read", key];
}

/** Makes up to two attempts with one sequence number. Once an attempt may have been forwarded, a refusal proves nothing. */
function* perform(
  ctx: Context,
  command: Term,
  { client: session, sequence, timeoutUs }: Session & { readonly timeoutUs: number },
): Blocking<Ended> {
  let outcome: "failed" | "unknown" = "failed";
  const issuedUs = logTimeUs(ctx);
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const result: SubmitResult = yield* submit(ctx, { session, sequence, command, timeoutUs, issuedUs });
    if (result[0] === "ok") return { outcome: "ok", result: result[1] as Json, index: result[2] };
    if (result[1] === "timeout" || result[1] === "stale_sequence" || result[1] === "session_expired")
      outcome = "unknown";
  }
  return { outcome, result: null, index: 0 };
}

/** A read that bypasses the log. It writes nothing, so one without a reply has definitely failed. */
function* readPast(ctx: Context, key: string, options: ReadOptions): Blocking<Ended> {
  const [kind, read] = yield* readCurrent(ctx, options);
  if (kind === "error") return { outcome: "failed", result: null, index: 0 };
  return { outcome: "ok", result: registerIn(read.state as Registers, key) as Json, index: read.index };
}

/** Reads the local server's state, unless that is older than what this session has seen. */
function* readStale(ctx: Context, key: string, { index: floor }: Session): Blocking<Ended> {
  const read = yield* readLocal(ctx);
  if (read === undefined || read.index < floor) return { outcome: "failed", result: null, index: 0 };
  return { outcome: "ok", result: registerIn(read.state as Registers, key) as Json, index: read.index };
}

/** The processes of the clients; list it in a scenario's code. */
export const REGISTER_CLIENT_MODULE: Module = {
  name: REGISTER_CLIENT,
  functions: {
    start: start as never,
    turn: turn as never,
    /** Start function of a child specification. */
    start_link: (ctx: Context, config: ClientConfig) => [
      "ok",
      ctx.spawn([REGISTER_CLIENT, "start", [config]], { link: true, label: config.name }),
    ],
  },
};

/** A client as a child of a supervisor. */
export function clientChild(config: ClientConfig): ChildSpec {
  return { id: config.name, start: [REGISTER_CLIENT, "start_link", [config]] };
}
