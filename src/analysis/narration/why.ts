/**
 * The why-chain follows an event back through its causes to an input, the start of a node, or the end of the known history.
 *
 * Invariant: the causes of an event never change, so a chain only grows.
 */

import { nodeName } from "#beam/base/index.ts";
import type { EventId, Node, TraceRecord } from "#beam/kernel/index.ts";
import { EVENT_KIND, INPUT_NODE } from "#beam/kernel/index.ts";

/** Where a chain ends: a journal entry by its number (from 1), the start of a node, or an event that is not at hand. */
export type WhyOrigin =
  { readonly kind: "input"; readonly number: number } | { readonly kind: "start" | "beyond" };

export interface WhyChain {
  /** Effect first. */
  readonly records: readonly TraceRecord[];
  readonly origin: WhyOrigin;
}

/** A chain as far as it is known, and the event to look at next; undefined when the last one has no cause. */
export interface GrowingChain {
  readonly records: TraceRecord[];
  next: EventId | undefined;
}

export type ReadRecord = (event: EventId) => TraceRecord | undefined;

/** Maximum length of a chain read directly from the traces. */
const GLANCE_MAX = 64;

/** How many records before its first turn a process's spawn is looked for. */
const SPAWN_DISTANCE_MAX = 1_000;

/** A process that runs before its start signal has arrived records no cause. Causes are hashed, so its spawn is filled in here. */
export function readWithCause(event: EventId, read: ReadRecord): TraceRecord | undefined {
  const record = read(event);
  if (record?.kind !== EVENT_KIND.resumed || record.cause !== undefined) return record;
  for (let seq = event.seq - 1; seq > Math.max(0, event.seq - SPAWN_DISTANCE_MAX); seq--) {
    const cause = { node: event.node, seq };
    const earlier = read(cause);
    if (earlier === undefined) break;
    if (earlier.kind === EVENT_KIND.spawned && earlier.actor === record.actor) return { ...record, cause };
  }
  return record;
}

/** Extends the chain with further causes, as long as they can be read. */
export function growChain(chain: GrowingChain, read: ReadRecord, max = Number.POSITIVE_INFINITY): void {
  while (chain.next !== undefined && chain.next.node !== INPUT_NODE && chain.records.length < max) {
    const record = readWithCause(chain.next, read);
    if (record === undefined) return;
    chain.records.push(record);
    chain.next = record.cause;
  }
}

export function originOf({ next }: GrowingChain): WhyOrigin {
  if (next === undefined) return { kind: "start" };
  if (next.node !== INPUT_NODE) return { kind: "beyond" };
  return next.seq === 0 ? { kind: "start" } : { kind: "input", number: next.seq };
}

/** The nearest causes, from what the traces of the nodes hold. */
export function whyChain(nodes: readonly Node[], event: EventId): WhyChain {
  const chain: GrowingChain = { records: [], next: event };
  growChain(chain, ({ node, seq }) => nodes[node]?.trace.read(seq), GLANCE_MAX);
  return { records: chain.records, origin: originOf(chain) };
}

/** "n1#2041". */
export function eventIdText(node: number, seq: number): string {
  return `${nodeName(node)}#${seq}`;
}

export function parseEventId(text: string): EventId | undefined {
  const match = /^n([1-9]\d*)#([1-9]\d*)$/.exec(text);
  return match === null ? undefined : { node: Number(match[1]) - 1, seq: Number(match[2]) };
}
