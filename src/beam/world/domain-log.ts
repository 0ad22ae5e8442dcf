/**
 * A bounded log of the domain events that processes emit with `ctx.emit`, each with its position in the trace. It
 * keeps the newest `KEPT` events and the last few of each name, so that frequent events never evict rare ones.
 *
 * Invariant: full chunks are immutable, so captures share them with the live log.
 */

import type { DeclaredEvents, EventName, Term } from "../kernel/index.ts";

/** An event of any name, for code that treats users' events and built-in ones alike. */
export interface AnyEvent<Name = string, Data = Term> {
  readonly atUs: number;
  readonly node: number;
  readonly seq: number;
  readonly name: Name;
  readonly data: Data;
}

/**
 * A declared event: comparing its `name` narrows its `data`. A log also holds users' events, which this type leaves out, so
 * test for the names that you want and never conclude a name by excluding the others.
 */
export type DomainEvent<Name extends EventName = EventName> = {
  [One in Name]: AnyEvent<One, DeclaredEvents[One]>;
}[Name];

/** The declared events that have this field. */
export type EventWith<Field extends string> = Extract<DomainEvent, { readonly data: Record<Field, Term> }>;

/** The fields that all of these events have. */
export type FieldOf<Event extends AnyEvent> = string extends Event["name"]
  ? string
  : keyof Event["data"] & string;

/** Values to look for in events of these names. */
export type FieldValues<Name extends EventName> = {
  readonly [Field in FieldOf<DomainEvent<Name>> | "node"]?: string | number;
};

/** The events of this name that have these values. */
export interface EventPattern {
  readonly name: EventName;
  readonly data: Readonly<Record<string, string | number>>;
}

export function matches(event: AnyEvent, { name, data }: EventPattern): boolean {
  if (event.name !== name) return false;
  const fields = new Map(Object.entries(event.data ?? {}));
  return Object.entries(data).every(([key, value]) => fields.get(key) === value);
}

/** A table with entries for some of the declared events. */
export type ByEvent<Value> = { readonly [Name in EventName]?: Value };

/** A predicate for `filter` and `find` that narrows to the events of these names. */
export function isNamed<Name extends EventName>(...names: readonly Name[]) {
  return (event: AnyEvent): event is DomainEvent<Name> => names.includes(event.name as Name);
}

export function eventsNamed<Name extends EventName>(
  events: readonly AnyEvent[],
  name: Name,
): DomainEvent<Name>[] {
  return events.filter(isNamed(name));
}

export interface DomainLogCapture {
  readonly chunks: readonly (readonly DomainEvent[])[];
  readonly tail: readonly DomainEvent[];
  readonly archive: readonly DomainEvent[];
  readonly count: number;
}

const CHUNK = 128;
const KEPT = 4096;
const ARCHIVED_PER_NAME = 20;
const NONE: readonly DomainEvent[] = [];

export class DomainLog {
  #chunks: readonly (readonly DomainEvent[])[] = [];
  #tail: DomainEvent[] = [];
  #archive: readonly DomainEvent[] = [];
  /** How many events there have been; the number of the next one. */
  count = 0;

  add(event: DomainEvent): void {
    this.#tail.push(event);
    this.count++;
    if (this.#tail.length < CHUNK) return;
    const evicted = this.#chunks.length === KEPT / CHUNK ? this.#chunks[0] : undefined;
    if (evicted !== undefined) this.#archive = lastOfEachName([...this.#archive, ...evicted]);
    this.#chunks = [...this.#chunks, this.#tail].slice(-KEPT / CHUNK);
    this.#tail = [];
  }

  /** Events from number `from` on that are still kept, oldest first. */
  since(from: number): DomainEvent[] {
    const wanted = this.count - Math.max(0, from);
    if (wanted <= 0) return [];
    if (wanted <= this.#tail.length) return this.#tail.slice(-wanted);
    const older = Math.ceil((wanted - this.#tail.length) / CHUNK);
    const found = NONE.concat(...this.#chunks.slice(-older), this.#tail);
    return found.length > wanted ? found.slice(-wanted) : found;
  }

  /** Everything that is still kept, oldest first. Unlike `since`, the older part has gaps. */
  withArchive(): DomainEvent[] {
    return this.#archive.concat(...this.#chunks, this.#tail);
  }

  capture(): DomainLogCapture {
    return { chunks: this.#chunks, tail: this.#tail.slice(), archive: this.#archive, count: this.count };
  }

  restore({ chunks, tail, archive, count }: DomainLogCapture): void {
    this.#chunks = chunks;
    this.#tail = tail.slice();
    this.#archive = archive;
    this.count = count;
  }
}

/** The last `ARCHIVED_PER_NAME` items of each name, in their order. */
export function lastOfEachName<T extends { readonly name: string }>(items: readonly T[]): T[] {
  const counts = new Map<string, number>();
  const kept: T[] = [];
  for (let i = items.length - 1; i >= 0; i--) {
    const item = items[i] as T;
    const count = counts.get(item.name) ?? 0;
    if (count === ARCHIVED_PER_NAME) continue;
    counts.set(item.name, count + 1);
    kept.push(item);
  }
  return kept.reverse();
}
