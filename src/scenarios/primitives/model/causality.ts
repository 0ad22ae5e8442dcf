/**
 * The events that carry vector clocks, and their true order. An event happened before another if the same process had it
 * earlier, if its weights went into the other's average, or through a chain of these.
 */

import { type Causality, compareClocks, type VectorClock } from "#foundation/shared-data/index.ts";

export const SHARED = "sync.weights_shared";
export const RECEIVED = "sync.average_received";

/** The `serial`-th event of a process. A restarted agent is a new actor, because its clock did not survive. */
export type EventRef = {
  readonly agent: string;
  readonly actor: string;
  readonly serial: number;
  readonly round: number;
};

export type ModelEvent = EventRef & {
  readonly type: typeof SHARED | typeof RECEIVED;
  readonly atUs: number;
  readonly clock: VectorClock;
  /** The events whose weights are in the received average. */
  readonly inputs: readonly EventRef[];
};

export function idOf({ actor, serial }: EventRef): string {
  return `${actor}:${serial}`;
}

/**
 * Those of `events` that happened before `event`, by a search of the messages and without a look at any clock. It is exact if
 * `events` has no gaps: it may lack old events, but none between two that it has.
 */
export function ancestorsOf(event: ModelEvent, events: readonly ModelEvent[]): ReadonlySet<ModelEvent> {
  const newestSeen = new Map([[event.actor, event.serial - 1]]);
  const found = new Set<ModelEvent>();
  for (let inputs = event.inputs, size = -1; size < found.size;) {
    size = found.size;
    for (const { actor, serial } of inputs)
      newestSeen.set(actor, Math.max(serial, newestSeen.get(actor) ?? 0));
    const added = events.filter((one) => !found.has(one) && one.serial <= (newestSeen.get(one.actor) ?? 0));
    for (const one of added) found.add(one);
    inputs = added.flatMap((one) => one.inputs);
  }
  return found;
}

export interface Comparison {
  readonly first: ModelEvent;
  readonly second: ModelEvent;
  /** How the first is related to the second. */
  readonly byClocks: Causality;
  readonly inTruth: Causality;
}

/** Every pair once. */
export function comparePairs(events: readonly ModelEvent[]): readonly Comparison[] {
  const ancestors = new Map(events.map((event) => [event, ancestorsOf(event, events)]));
  const precedes = (a: ModelEvent, b: ModelEvent): boolean => ancestors.get(b)?.has(a) === true;
  return events.flatMap((second, i) =>
    events.slice(0, i).map(
      (first): Comparison => ({
        first,
        second,
        byClocks: compareClocks(first.clock, second.clock),
        inTruth: precedes(first, second) ? "before" : precedes(second, first) ? "after" : "concurrent",
      }),
    ),
  );
}
