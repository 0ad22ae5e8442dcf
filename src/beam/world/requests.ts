/**
 * The user's side of a request to the cluster. It is numbered, handed to a server on one node, and handed over again
 * until a process reports its outcome, as a client with a retry loop would. Servers put the numbers into the Raft log,
 * which applies each request once and in order.
 *
 * Invariants
 * - A request that its server still holds is left alone until its patience is over, so waiting changes no event.
 * - A report counts only `REPORT_DELAY_US` later, when it has reached the user.
 */

import { isTagged, type Node, sendFromOutside, type Term } from "../kernel/index.ts";
import type { World } from "./world.ts";

const REQUEST = "user_request";
const REPORT_DELAY_US = 50_000;

/** How often an open request is checked, and so the earliest that it is handed over again. */
export const REQUEST_RETRY_US = 1_000_000;
/** After this long without an outcome, the other nodes are tried in turn. */
const PATIENCE_US = 10_000_000;

/**
 * A user's requests that wait for one server. A further one is refused at once, which bounds the work of every retry.
 * @limit Plans, journals and links
 */
const OPEN_MAX = 128;

export type Ticket = {
  readonly inputSeq: number;
  /** Requests of one stream take effect in the order in which they were given. */
  readonly stream: string;
  /** Grows with every request of the run. */
  readonly serial: number;
  /** The serial of the stream's newest earlier request that is still open; 0 if there is none. */
  readonly after: number;
  /** Null when the request has been handed to a server before. */
  readonly givenUs: number | null;
  /** The request has had its outcome. A server that still holds a copy must not wait for its turn. */
  readonly isClosed?: true;
};

export type UserRequest = { readonly ticket: Ticket; readonly message: Term };

/** Undefined for any other message. */
export function userRequestIn(message: Term): UserRequest | undefined {
  return isTagged(message, REQUEST) ? { ticket: message[1] as Ticket, message: message[2] } : undefined;
}

export interface Destination {
  /** The registered name. */
  readonly server: string;
  /** Default: the server's name. */
  readonly stream?: string;
  readonly patienceUs?: number;
}

interface Open extends Required<Destination> {
  readonly inputSeq: number;
  readonly serial: number;
  readonly message: Term;
  readonly givenUs: number;
  readonly reportedUs: number;
  /** The nodes that may hold a copy, once it has been handed over again. */
  readonly copies: readonly number[];
  /** The last delivery. */
  readonly sent: { readonly node: number; readonly pidSerial: number | undefined; readonly after: number };
}

export interface RequestsSnapshot {
  readonly serial: number;
  readonly open: readonly Open[];
}

type Host = Pick<World, "nodes" | "controls" | "nowUs">;

export class Requests {
  readonly #host: Host;
  #serial = 0;
  /** By input, oldest first. */
  #open = new Map<number, Open>();

  constructor(host: Host) {
    this.#host = host;
  }

  give(node: Node, to: Destination, message: Term, inputSeq: number): void {
    const { server, stream = server, patienceUs = PATIENCE_US } = to;
    const { nowUs, controls } = this.#host;
    if (this.#openIn(stream).length >= OPEN_MAX) {
      node.onOutcome?.(inputSeq, `${OPEN_MAX} earlier requests to ${server} are still open`);
      return;
    }
    const numbered = {
      inputSeq,
      serial: ++this.#serial,
      givenUs: nowUs,
      reportedUs: Number.POSITIVE_INFINITY,
    };
    this.#deliver({ server, stream, patienceUs, message, copies: [], ...numbered }, node, nowUs);
    controls.schedule(nowUs + REQUEST_RETRY_US, { kind: "retry", inputSeq });
  }

  /** A process has reported the outcome of an input. */
  reported(inputSeq: number, atUs: number): void {
    const request = this.#open.get(inputSeq);
    if (request !== undefined && atUs < request.reportedUs)
      this.#open.set(inputSeq, { ...request, reportedUs: atUs });
  }

  /** Hands the request over again if its server has lost it, or has held it for too long. */
  retry(inputSeq: number): void {
    const { nodes, nowUs, controls } = this.#host;
    const request = this.#open.get(inputSeq);
    if (request === undefined) return;
    if (!this.#isOpen(request)) {
      this.#close(request);
      return;
    }
    controls.schedule(nowUs + REQUEST_RETRY_US, { kind: "retry", inputSeq });
    const { sent, server } = request;
    const next = this.#nextHolder(request);
    const holder = nodes[sent.node] as Node;
    if (next !== undefined) this.#deliver(request, next, null);
    else if (holder.names.get(server)?.serial !== sent.pidSerial || this.#after(request) !== sent.after)
      this.#deliver(request, holder, null);
  }

  /** Whether the user still waits for the outcome of this input. */
  isOpen(inputSeq: number): boolean {
    const request = this.#open.get(inputSeq);
    return request !== undefined && this.#isOpen(request);
  }

  /** The node that was last given this request, until its outcome is reported. */
  holderOf(inputSeq: number): Node | undefined {
    const request = this.#open.get(inputSeq);
    return request?.reportedUs === Number.POSITIVE_INFINITY ? this.#host.nodes[request.sent.node] : undefined;
  }

  snapshot(): RequestsSnapshot {
    return { serial: this.#serial, open: [...this.#open.values()] };
  }

  restore({ serial, open }: RequestsSnapshot): void {
    this.#serial = serial;
    this.#open = new Map(open.map((request) => [request.inputSeq, request]));
  }

  #isOpen({ reportedUs }: Open): boolean {
    return this.#host.nowUs <= reportedUs + REPORT_DELAY_US;
  }

  #openIn(stream: string): readonly Open[] {
    return [...this.#open.values()].filter((request) => request.stream === stream && this.#isOpen(request));
  }

  #after({ stream, serial }: Pick<Open, "stream" | "serial">): number {
    return this.#openIn(stream).findLast((earlier) => earlier.serial < serial)?.serial ?? 0;
  }

  /** Undefined while the request stays where it is. */
  #nextHolder({ sent, server, stream, givenUs, patienceUs }: Open): Node | undefined {
    const { nodes, nowUs } = this.#host;
    const isRunning = ({ up, paused }: Node): boolean => up && !paused;
    if (nodes[sent.node]?.up !== true || nowUs - givenUs >= patienceUs)
      return [...nodes.slice(sent.node + 1), ...nodes.slice(0, sent.node + 1)].find(isRunning);
    // A later request went to another node because this one could not take it, and now waits there.
    const newest = this.#openIn(stream).findLast((other) => other.server === server)?.sent.node;
    return nodes.find((node) => node.index === newest && newest !== sent.node && isRunning(node));
  }

  #send(node: Node, server: string, { ticket, message }: UserRequest): void {
    if (!node.paused) node.idleUntil(this.#host.nowUs);
    sendFromOutside(node, server, [REQUEST, ticket, message], ticket.inputSeq);
  }

  #close({ inputSeq, server, stream, serial, message, copies }: Open): void {
    this.#open.delete(inputSeq);
    const ticket: Ticket = { inputSeq, stream, serial, after: 0, givenUs: null, isClosed: true };
    for (const node of this.#host.nodes)
      if (copies.includes(node.index)) this.#send(node, server, { ticket, message });
  }

  #deliver(request: Omit<Open, "sent"> & Partial<Open>, node: Node, givenUs: number | null): void {
    const { inputSeq, server, stream, serial, message } = request;
    const after = this.#after(request);
    const ticket: Ticket = { inputSeq, stream, serial, after, givenUs };
    this.#send(node, server, { ticket, message });
    const sent = { node: node.index, pidSerial: node.names.get(server)?.serial, after };
    const copies =
      request.sent === undefined ? [] : [...new Set([...request.copies, request.sent.node, node.index])];
    this.#open.set(inputSeq, { ...request, sent, copies });
  }
}
