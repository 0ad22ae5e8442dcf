/**
 * Finds domain events by name or time without reading the whole log, for views that do so in every frame.
 *
 * The log's full chunks and its archive are immutable, so each is indexed once, and the index holds after any seek.
 */

import { memoizeByObject } from "#beam/base/index.ts";
import type { EventName } from "#beam/kernel/index.ts";
import { type DomainEvent, type DomainLog, isNamed } from "#beam/world/domain-log.ts";

type Chunk = readonly DomainEvent[];

interface Index {
  readonly latestUs: number;
  /** By the key of the test that chose them. */
  readonly selections: Map<unknown, Chunk>;
}

const indexOf = memoizeByObject(
  (chunk: Chunk): Index => ({
    latestUs: chunk.reduce((us, { atUs }) => Math.max(us, atUs), 0),
    selections: new Map(),
  }),
);

/** The kept events that pass a test, oldest first. Its results are remembered by `key`, so it may depend on nothing but the event. */
export function eventsWhere(
  domain: DomainLog,
  key: unknown,
  isWanted: (event: DomainEvent) => boolean,
): DomainEvent[] {
  const { archive, chunks, tail } = domain.capture();
  return select([archive, ...chunks], tail, key, isWanted);
}

function select(
  chunks: readonly Chunk[],
  tail: Chunk,
  key: unknown,
  isWanted: (event: DomainEvent) => boolean,
): DomainEvent[] {
  const older = chunks.flatMap((chunk) => {
    const { selections } = indexOf(chunk);
    const found = selections.get(key) ?? chunk.filter(isWanted);
    selections.set(key, found);
    return found;
  });
  return older.concat(tail.filter(isWanted));
}

/** The kept events of these names, oldest first. */
export function eventsOfNames<Name extends EventName>(
  domain: DomainLog,
  ...names: readonly Name[]
): DomainEvent<Name>[] {
  return eventsWhere(domain, names.join(), isNamed<EventName>(...names)) as DomainEvent<Name>[];
}

/** The same without the archive, whose gaps would mislead a view that pairs requests with their answers. */
export function recentEventsOfNames<Name extends EventName>(
  domain: DomainLog,
  ...names: readonly Name[]
): DomainEvent<Name>[] {
  const { chunks, tail } = domain.capture();
  return select(chunks, tail, names.join(), isNamed<EventName>(...names)) as DomainEvent<Name>[];
}

/** The kept events from this time on, oldest first. */
export function eventsFrom(domain: DomainLog, fromUs: number): DomainEvent[] {
  const { archive, chunks, tail } = domain.capture();
  const recent = [archive, ...chunks].filter((chunk) => indexOf(chunk).latestUs >= fromUs);
  return ([] as Chunk).concat(...recent, tail).filter(({ atUs }) => atUs >= fromUs);
}
