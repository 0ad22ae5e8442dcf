/**
 * The ordered requests that a server holds, and when each may be submitted. Several are in flight at once; the log defers
 * one that overtakes its predecessor, which is then submitted again in its turn.
 *
 * Invariant: a request is refused without the log only while no other server can have a copy of it.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { reportRefused } from "#beam/world/outcomes.ts";
import { REQUEST_RETRY_US, type Ticket, type UserRequest } from "#beam/world/requests.ts";
import type { Order } from "./entry.ts";
import type { Streams } from "./ordering.ts";
import { DEFERRED } from "./state-machine.ts";

/** How long a request rests after the state machine has deferred it, and how often the machine may do so. */
export const DEFERRAL_US = 200_000;
const DEFERRALS_MAX = 50;

export type Held = UserRequest & {
  readonly status: "new" | "submitted" | "deferred";
  readonly sinceUs: number;
  readonly notBeforeUs: number;
  readonly deferrals: number;
};

export type RequestQueue = {
  /** Oldest first. */
  readonly held: readonly Held[];
  readonly concluded: Streams;
  /** The serial of the last request that was refused here. The log has never heard of it. */
  readonly declined: number;
};

export const NO_REQUESTS: RequestQueue = { held: [], concluded: {}, declined: 0 };

export type CommandId = { readonly session: string; readonly sequence: number };

/** A request's command, or why there can be none; undefined makes it wait, and all behind it. */
export type Prepared = { readonly command: Term } | { readonly refusal: string } | undefined;

/** Called before each submission under a new id, so more than once for a request that is deferred. */
export type Prepare = (request: Held, id: CommandId) => Prepared;

type Place = Pick<Ticket, "stream" | "serial">;

export function isSameRequest(a: Place, b: Place): boolean {
  return a.serial === b.serial && a.stream === b.stream;
}

/** Takes a request. Of one that is held already, only the ticket is renewed. */
export function hold(ctx: Context, queue: RequestQueue, request: UserRequest): RequestQueue {
  const { ticket } = request;
  const { held } = queue;
  const known = held.find((one) => isSameRequest(one.ticket, ticket));
  if (ticket.isClosed === true && known?.status !== "submitted") return concluded(queue, ticket);
  if (known !== undefined) return revised(queue, ticket, { ticket });
  const added: Held = { ...request, status: "new", sinceUs: ctx.now(), notBeforeUs: 0, deferrals: 0 };
  // A request that is handed over again may be older than some that are here.
  const isLater = (other: Ticket): boolean =>
    other.inputSeq !== 0 && ticket.inputSeq !== 0 && other.serial > ticket.serial;
  const at = held.findIndex((one) => isLater(one.ticket));
  return { ...queue, held: held.toSpliced(at < 0 ? held.length : at, 0, added) };
}

export type Released = { readonly queue: RequestQueue; readonly request: Held } & (
  | { readonly command: Term; readonly order: Order }
  | { readonly refusal: string }
);

/** The next request that can be submitted, or that has just been refused. Call it until it returns undefined. */
export function release(
  ctx: Context,
  queue: RequestQueue,
  prepare: (request: Held) => Prepared,
): Released | undefined {
  const request = queue.held.find(({ status }) => status !== "submitted");
  if (request === undefined || ctx.now() < request.notBeforeUs) return undefined;
  const { ticket, status, deferrals } = request;
  const isFirst = isItsTurn(queue, ticket);
  const prepared = status === "deferred" && !isFirst ? undefined : prepare(request);
  // An earlier request may yet remove the reason for a refusal.
  if (prepared === undefined || ("refusal" in prepared && !isFirst)) return undefined;
  const { inputSeq, stream, serial, givenUs } = ticket;
  const isOnlyCopy = givenUs !== null && Math.abs(ctx.now() - givenUs) < REQUEST_RETRY_US / 2;
  if ("refusal" in prepared && isOnlyCopy) {
    reportRefused(ctx, inputSeq, prepared.refusal);
    return { queue: { ...concluded(queue, ticket), declined: serial }, request, ...prepared };
  }
  const order: Order = {
    inputSeq,
    stream,
    serial,
    after: inputSeq !== 0 && ticket.after === queue.declined ? 0 : ticket.after,
    canWait: inputSeq !== 0 && deferrals < DEFERRALS_MAX,
    refusal: "refusal" in prepared ? prepared.refusal : null,
  };
  const command = "command" in prepared ? prepared.command : null;
  return { queue: revised(queue, ticket, { status: "submitted" }), request, command, order };
}

/** Takes the log's answer to a request. Without one, pass `DEFERRED`: the log applies no request twice. */
export function settle(ctx: Context, queue: RequestQueue, place: Place, answer: Term): RequestQueue {
  if (answer !== DEFERRED) return concluded(queue, place);
  const request = queue.held.find(({ ticket }) => isSameRequest(ticket, place));
  if (request === undefined) return queue;
  const rest = isItsTurn(queue, request.ticket) && {
    notBeforeUs: ctx.now() + DEFERRAL_US,
    deferrals: request.deferrals + 1,
  };
  return revised(queue, place, { status: "deferred", ...rest });
}

function isItsTurn({ concluded }: RequestQueue, { stream, after }: Ticket): boolean {
  return after <= (concluded[stream] ?? 0);
}

function concluded(queue: RequestQueue, place: Place): RequestQueue {
  const { stream, serial } = place;
  return {
    ...queue,
    held: queue.held.filter(({ ticket }) => !isSameRequest(ticket, place)),
    concluded: { ...queue.concluded, [stream]: Math.max(serial, queue.concluded[stream] ?? 0) },
  };
}

function revised(queue: RequestQueue, place: Place, change: Partial<Held>): RequestQueue {
  const held = queue.held.map((one) => (isSameRequest(one.ticket, place) ? { ...one, ...change } : one));
  return { ...queue, held };
}
