/**
 * The exchanges of one branch, and which events belong to each.
 *
 * Invariant: everything is appended, and names its event. So a rewind changes nothing here, and a fork's log is a prefix of its parent's.
 */

import type { SequenceArrow } from "#analysis/console/sequence.ts";
import type { Kill } from "#analysis/timeline/exchanges.ts";
import type { EventId, Pid, Term } from "#beam/kernel/index.ts";
import type { Program } from "../runtime/modules.ts";
import type { ServerTurn } from "./server-turns.ts";

/**
 * Entries whose sequence diagrams are kept: the newest.
 *
 * @limit Console
 */
const ENTRIES_MAX = 200;
/**
 * Messages, spawns, exits and changes of state in one entry's sequence diagram: the first.
 *
 * @limit Console
 */
export const STEPS_MAX = 500;
/**
 * Steps that are recorded for one entry, including those of the runtime's own processes, which are not drawn.
 *
 * @limit Console
 */
export const RECORDED_STEPS_MAX = 5_000;
/**
 * Switches between processes through which the effects of one entry are followed.
 *
 * @limit Console
 */
const SPANS_MAX = 5_000;

/** A replay makes new `Pid` objects, so those of a log are compared by their text. */
export interface Step extends EventId {
  readonly kind: SequenceArrow["kind"];
  readonly atUs: number;
  readonly from: Pid;
  readonly to: Pid;
  /** The message without its envelope, the exit reason, or `[before, after]`. The first state has no `before`. */
  readonly term: Term;
  /** The modules with which the term is printed. */
  readonly program: Program | undefined;
  /** The reference of a call, as text. */
  readonly tag?: string;
  /** The whole message, if it has the form of a reply but answers no call. */
  readonly plainMessage?: Term;
}

export interface Identity extends EventId {
  readonly pid: string;
  readonly name: string;
  readonly isRuntime: boolean;
  readonly isSupervisor: boolean;
  /** The Registry whose partition it is. */
  readonly registry: Pid | undefined;
}

export interface Exchange extends EventId {
  readonly entry: string;
  /** Counts the branch's entries. */
  readonly number: number;
  /** The process that evaluates the entry, or the one that was killed. */
  readonly evaluator: Pid;
  /** Present if the exchange begins with a kill from outside instead of an entry. */
  readonly kill: Pick<Kill, "atUs"> | undefined;
  readonly steps: Step[];
  /** In a session: the turns of servers that work on requests, and the first turn of each caller after its call. */
  readonly serverTurns: ServerTurn[];
  readonly wakes: (EventId & { readonly atUs: number; readonly pid: string })[];
  /** By pid, oldest first. A process may get its name after its first message. */
  readonly identities: Map<string, readonly Identity[]>;
  /** The messages that nobody got, by their place in `steps`. */
  readonly losses: Map<number, EventId>;
  /** The signals that have reached another node, by their place in `steps`, with the event in which the network took each. */
  readonly arrivals: Map<number, EventId & { readonly atUs: number }>;
  spanCount: number;
  truncatedAt: EventId | undefined;
}

/** Consecutive events of a node that belong to one exchange, or to none if its number is 0. */
interface Span {
  readonly fromSeq: number;
  toSeq: number;
  readonly exchange: number;
  /** The serial of the process whose turns they are, or 0. */
  readonly process: number;
}

interface NodeLog {
  spans: Span[];
  /** By serial, the exchange of a process's last turn. */
  lastTurns: Map<number, number>;
  /** The newest record that has been attributed, and the newest of an event that has ended. */
  readSeq: number;
  endedSeq: number;
}

export class ExchangeLog {
  /** By number, oldest first. */
  readonly exchanges = new Map<number, Exchange>();
  readonly #nodes: NodeLog[] = [];
  #count = 0;

  on(node: number): NodeLog {
    this.#nodes[node] ??= { spans: [], lastTurns: new Map(), readSeq: 0, endedSeq: 0 };
    return this.#nodes[node];
  }

  get newest(): Exchange | undefined {
    return this.exchanges.get(this.#count);
  }

  begin(entry: string, evaluator: Pid, { node, seq }: EventId, kill?: Exchange["kill"]): Exchange {
    const number = ++this.#count;
    const exchange: Exchange = {
      ...{ entry, number, evaluator, kill, node, seq, spanCount: 0, truncatedAt: undefined },
      ...{
        steps: [],
        serverTurns: [],
        wakes: [],
        identities: new Map(),
        losses: new Map(),
        arrivals: new Map(),
      },
    };
    this.exchanges.set(number, exchange);
    const oldest = number - ENTRIES_MAX;
    if (this.exchanges.delete(oldest))
      for (const log of Object.values(this.#nodes)) Object.assign(log, spansAfter(oldest, log.spans));
    return exchange;
  }

  /** Undefined, as from `ofLastTurn`, for an exchange that is no longer followed. */
  ofEvent(event: EventId | undefined): Exchange | undefined {
    const spans = event && this.#nodes[event.node]?.spans;
    if (event === undefined || spans === undefined) return undefined;
    let [low, high] = [0, spans.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((spans[middle] as Span).toSeq < event.seq) low = middle + 1;
      else high = middle;
    }
    const span = spans[low];
    return span !== undefined && span.fromSeq <= event.seq ? this.#followed(span.exchange) : undefined;
  }

  ofLastTurn(node: number, serial: number): Exchange | undefined {
    return this.#followed(this.on(node).lastTurns.get(serial) ?? 0);
  }

  /** Attributes the node's unread events up to `seq`. `process` is the serial of the one whose turn they are, or 0. */
  attribute({ node, seq }: EventId, exchange: Exchange | undefined, process: number): void {
    const log = this.on(node);
    const [fromSeq, last, number] = [log.readSeq + 1, log.spans.at(-1), exchange?.number ?? 0];
    if (seq < fromSeq) return;
    log.readSeq = seq;
    if (exchange === undefined && !log.lastTurns.delete(process)) return;
    if (exchange !== undefined && process !== 0) log.lastTurns.set(process, number);
    if (last?.exchange === number && last.process === process && last.toSeq + 1 === fromSeq) {
      last.toSeq = seq;
      return;
    }
    log.spans.push({ fromSeq, toSeq: seq, exchange: number, process });
    if (exchange !== undefined && ++exchange.spanCount > SPANS_MAX) exchange.truncatedAt ??= { node, seq };
  }

  /** The log as it was at `nowUs`, when each node's trace had reached its number in `seqs`. */
  until(seqs: readonly number[], nowUs: number): ExchangeLog {
    const copy = new ExchangeLog();
    const isPast = ({ node, seq }: EventId): boolean => seq <= (seqs[node] ?? 0);
    for (const exchange of [...this.exchanges.values()].filter(isPast)) {
      const { number, steps, identities, losses, truncatedAt } = exchange;
      copy.#count = number;
      copy.exchanges.set(number, {
        ...exchange,
        steps: steps.filter(isPast),
        serverTurns: exchange.serverTurns.filter(isPast),
        wakes: exchange.wakes.filter(isPast),
        identities: new Map([...identities].map(([pid, all]) => [pid, all.filter(isPast)])),
        losses: new Map([...losses].filter(([, event]) => isPast(event))),
        arrivals: new Map([...exchange.arrivals].filter(([, one]) => isPast(one) && one.atUs <= nowUs)),
        spanCount: 0,
        truncatedAt: truncatedAt && isPast(truncatedAt) ? truncatedAt : undefined,
      });
    }
    for (const [node, lastSeq] of seqs.entries()) {
      const log = copy.on(node);
      for (const { fromSeq, toSeq, exchange, process } of this.on(node).spans) {
        log.readSeq = fromSeq - 1;
        copy.attribute({ node, seq: Math.min(toSeq, lastSeq) }, copy.exchanges.get(exchange), process);
      }
      Object.assign(log, { readSeq: lastSeq, endedSeq: lastSeq });
    }
    return copy;
  }

  #followed(number: number): Exchange | undefined {
    const exchange = this.exchanges.get(number);
    return exchange?.truncatedAt === undefined ? exchange : undefined;
  }
}

/** Forgets the exchanges up to `oldest`. One of their spans stays only where it ends a process's part in a later exchange. */
function spansAfter(oldest: number, all: readonly Span[]): Pick<NodeLog, "spans" | "lastTurns"> {
  const lastTurns = new Map<number, number>();
  const spans = all.filter(({ exchange, process }) => {
    if (exchange <= oldest) return lastTurns.delete(process);
    if (process !== 0) lastTurns.set(process, exchange);
    return true;
  });
  return { spans, lastTurns };
}
