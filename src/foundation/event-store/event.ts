/**
 * An event as the store keeps it.
 *
 * `correlation` identifies the operation that an event is part of (a proposal, a task), and `parent` the event that caused it.
 * The time is from the node's own clock and is only for display: order comes from the store's sequence numbers.
 */

import type { Context, Term } from "#beam/kernel/index.ts";

/** Plain data. Ids are unique: a second event with an id the store still has is refused. */
export type StoreEvent = {
  readonly id: string;
  readonly type: string;
  /** The event's producer, such as an agent's name. */
  readonly source: string;
  readonly correlation: string;
  readonly parent: string | null;
  readonly atUs: number;
  readonly data: Term;
};

/** An event with its place in the store: sequences start at 1 and have no gaps. */
export type StoredEvent = StoreEvent & { readonly sequence: number };

/** The fields that a producer supplies. By default an event starts a new correlation, unless it follows another event. */
export interface EventFacts {
  readonly type: string;
  readonly source: string;
  readonly data: Term;
  /** The event that caused this one. It becomes the parent, and its correlation is inherited. */
  readonly after?: StoreEvent;
  /** A correlation id that several sources share, e.g. that of a proposal. */
  readonly correlation?: string;
}

/** A new event, now, with an id no other event of this run has. */
export function createEvent(ctx: Context, facts: EventFacts): StoreEvent {
  const { type, source, data, after } = facts;
  const id = ctx.makeRef().toString();
  const correlation = facts.correlation ?? after?.correlation ?? id;
  return { id, type, source, correlation, parent: after?.id ?? null, atUs: ctx.now(), data };
}

/** The maximum size of an event's data, as measured by `weigh`. */
export const DATA_WEIGHT_MAX = 10_000;

export type EventProblem = "invalid_event" | "too_large";

/** Why a term cannot be stored, or undefined. */
export function problemWithEvent(event: Term): EventProblem | undefined {
  if (typeof event !== "object" || event === null || Array.isArray(event)) return "invalid_event";
  const { id, type, source, correlation, parent, atUs, data } = event as { readonly [field: string]: Term };
  const words = [id, type, source, correlation];
  if (!words.every((word) => typeof word === "string" && word !== "")) return "invalid_event";
  if (parent !== null && typeof parent !== "string") return "invalid_event";
  if (typeof atUs !== "number" || !(atUs >= 0)) return "invalid_event";
  return weigh(data, DATA_WEIGHT_MAX) > DATA_WEIGHT_MAX ? "too_large" : undefined;
}

/** Rough size of a term: 1 for each scalar and container, a string by its length. Stops counting above `limit`. */
function weigh(term: Term, limit: number): number {
  if (typeof term === "string") return 1 + term.length;
  if (typeof term !== "object" || term === null) return 1;
  if (ArrayBuffer.isView(term)) return 1 + (term as Float64Array).length;
  const parts: readonly Term[] = Array.isArray(term)
    ? term
    : Object.values(term as { readonly [k: string]: Term });
  let weight = 1;
  for (const part of parts) {
    if (weight > limit) break;
    weight += weigh(part, limit - weight);
  }
  return weight;
}
