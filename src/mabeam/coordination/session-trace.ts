/**
 * The messages and the status of the newest decisions, as observations that outlive their node. Senders and receivers each
 * note what they saw, so a lost message has only a sender's note. A table on each node has what simulated code reads back.
 *
 * Invariant: in a scenario whose code lacks `sessionTraceModule`, nothing here makes a system call.
 */

import {
  type Context,
  type Module,
  type Node,
  type ObservationLog,
  readObservations,
} from "#beam/kernel/index.ts";

const SESSION_TRACE = "session_trace";

/** The other end of the agents' messages in a plain vote. */
export const RAFT_LOG = "raft_log";

export const SESSIONS_TRACED = 20;
/** Beyond this a node still counts the messages of a session, but no longer notes when they arrive. */
export const TRACED_MESSAGES_MAX = 1_500;

export type Phase = {
  readonly label: string;
  readonly startUs: number;
  readonly reached: number;
  readonly needed: number;
  /** What `reached` counts. */
  readonly unit: string;
};

export type SessionStatus = {
  readonly phases: readonly Phase[];
  /** Agents whose answer the current phase is waiting for. */
  readonly awaited: readonly string[];
};

type Sent = {
  readonly from: string;
  readonly to: readonly string[];
  readonly kind: string;
  readonly detail?: string | undefined;
};

/** `sentUs` is null where the message does not carry it; such a receipt belongs to every message of its kind. */
type Received = {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly sentUs: number | null;
};

type Stamped<T> = T & { readonly atUs: number };
type Header = readonly [proposalNumber: number, receipts: number];
type Row = "header" | "status";

const SENT: ObservationLog = { name: "session_sent", keysKept: SESSIONS_TRACED };
const RECEIVED: ObservationLog = { name: "session_received", keysKept: SESSIONS_TRACED };
/** The current phase, each time that it advances. */
const PHASES: ObservationLog = { name: "session_phases", keysKept: SESSIONS_TRACED };

export const sessionTraceModule: Module = { name: SESSION_TRACE, functions: {} };

/** To be called in the `init` of the node's root supervisor, so that the table outlives every server. */
export function installSessionTrace(ctx: Context): void {
  ctx.tableNew(SESSION_TRACE, { access: "public" });
}

function keyOf(proposalNumber: number, row: Row): string {
  return `${proposalNumber % SESSIONS_TRACED}/${row}`;
}

/** Takes over the rows of an older session. Undefined where nothing is traced, or a newer session has the rows. */
function claim(ctx: Context, number: number): Header | undefined {
  if (ctx.code.get(SESSION_TRACE) === undefined || !ctx.tableExists(SESSION_TRACE)) return undefined;
  const header = ctx.tableGet(SESSION_TRACE, keyOf(number, "header")) as Header | undefined;
  if (header !== undefined && header[0] >= number) return header[0] === number ? header : undefined;
  ctx.tableDelete(SESSION_TRACE, keyOf(number, "status"));
  ctx.tablePut(SESSION_TRACE, keyOf(number, "header"), [number, 0]);
  return [number, 0];
}

export function traceSent(ctx: Context, number: number, sent: Sent): void {
  if (claim(ctx, number) === undefined) return;
  ctx.observe(SENT, number, { ...sent, atUs: ctx.now() });
}

export function traceReceived(ctx: Context, number: number, received: Received): void {
  const receipts = claim(ctx, number)?.[1];
  if (receipts === undefined || receipts >= TRACED_MESSAGES_MAX) return;
  ctx.tablePut(SESSION_TRACE, keyOf(number, "header"), [number, receipts + 1]);
  ctx.observe(RECEIVED, number, { ...received, atUs: ctx.now() });
}

export function traceStatus(ctx: Context, number: number, status: SessionStatus): void {
  if (claim(ctx, number) === undefined) return;
  ctx.tablePut(SESSION_TRACE, keyOf(number, "status"), status);
  const phase = status.phases.at(-1);
  if (phase !== undefined) ctx.observe(PHASES, number, phase);
}

/** Of the session that runs, or ran, on this node. */
export function sessionStatus(ctx: Context, number: number): SessionStatus | undefined {
  if (claim(ctx, number) === undefined) return undefined;
  return ctx.tableGet(SESSION_TRACE, keyOf(number, "status")) as SessionStatus | undefined;
}

export interface TracedMessage {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly detail: string | undefined;
  readonly sentUs: number;
  /** Null while it is under way, and if it was lost or came too late. */
  readonly receivedUs: number | null;
}

export interface SessionTrace {
  /** In the order in which they were sent. */
  readonly messages: readonly TracedMessage[];
  /** Of all attempts. */
  readonly phases: readonly Phase[];
}

/** For observers. */
export function readSessionTrace(nodes: readonly Node[], number: number): SessionTrace {
  const arrivals = new Map<string, number>();
  for (const { from, to, kind, sentUs, atUs } of readObservations<Stamped<Received>>(nodes, RECEIVED, number))
    arrivals.set(`${from} ${to} ${kind} ${sentUs}`, atUs);
  const messages = readObservations<Stamped<Sent>>(nodes, SENT, number).flatMap(
    ({ from, to: receivers, kind, detail, atUs }) =>
      receivers.map((to) => {
        const key = `${from} ${to} ${kind}`;
        const receivedUs = arrivals.get(`${key} ${atUs}`) ?? arrivals.get(`${key} null`) ?? null;
        return { from, to, kind, detail, sentUs: atUs, receivedUs };
      }),
  );
  const reports = readObservations<Phase>(nodes, PHASES, number);
  const phases = [...new Map(reports.map((phase) => [`${phase.label} ${phase.startUs}`, phase])).values()];
  return {
    messages: messages.sort((a, b) => a.sentUs - b.sentUs),
    phases: phases.sort((a, b) => a.startUs - b.startUs),
  };
}
