/**
 * Serialises a graph of objects, to be read again by the same thread, or by another one through `portable.ts`.
 *
 * Plain records, arrays, maps, sets, short typed arrays and the kernel's containers are copied. Everything else is *kept*:
 * it stays in memory, and the bytes name its place in a list. That covers pids, references, symbols, functions, records
 * with a function, instances of other classes, long typed arrays, and constants declared with `keepIdentity`.
 *
 * A graph may have a *base*: an earlier graph, whose objects it names by their number instead of copying them again. Those
 * objects must not have changed in between, except that an array may have grown if a new object holds it (`AppendList`).
 *
 * Invariants
 * - Two references to one object decode to one object, and two objects to two, so `===` within a graph keeps its result.
 * - Keys keep their order, and numbers their value, including -0.
 * - The copy of a member of a `createMarkSet` is a member too.
 */

import { IDENTITIES, MARK_SETS } from "#beam/base/index.ts";
import { SNAPSHOT_CLASSES } from "#beam/kernel/index.ts";
import { ByteReader, ByteWriter, bytesOf } from "./bytes.ts";

/** The low three bits of a token. The others hold a value, an index or a length. */
const [INTEGER, STRING, SEEN, KEPT, ARRAY, RECORD, CONSTANT, OTHER] = [0, 1, 2, 3, 4, 5, 6, 7] as const;
const [DOUBLE, MAP, SET, TYPED, MARKED] = [0, 1, 2, 3, 4] as const;
const CONSTANTS = [undefined, null, false, true];
const INTEGER_LIMIT = 2 ** 29;
const TYPED_ARRAYS = [Float64Array, Float32Array, Int32Array, Uint32Array, Uint16Array, Uint8Array];
const VECTOR_BYTES_MIN = 1_024;
/** Far below the stack limit of any engine, so that whatever was written can be read. */
const DEPTH_MAX = 600;
/** Records that serve as dictionaries have any number of shapes, and comparing with all would take quadratic time. */
const SHAPES_COMPARED = 32;
const OWN_FIELD: PropertyDescriptor = { writable: true, enumerable: true, configurable: true };

export type VectorType = (typeof TYPED_ARRAYS)[number];
/** The index in `SNAPSHOT_CLASSES`, or -1 for a plain record, and the keys. */
type Shape = readonly [type: number, keys: readonly string[]];

export interface Encoded {
  readonly bytes: Uint8Array;
  readonly kept: readonly unknown[];
}

/** What a later graph needs to use this one as its base. It keeps the original objects alive. */
export interface Base {
  readonly tokens: ReadonlyMap<unknown, number>;
  /** By the number of each copy: the length of an array, else 0. */
  readonly lengths: readonly number[];
}

export class TooDeepError extends Error {}

export function vectorTypeOf(value: unknown): VectorType | undefined {
  return ArrayBuffer.isView(value) ? TYPED_ARRAYS.find((type) => type === value.constructor) : undefined;
}

/** The objects of `keep` are kept wherever they occur, and so are typed arrays of `vectorBytesMin` or more. */
export function encodeGraph(
  root: unknown,
  keep: Iterable<object>,
  { vectorBytesMin = VECTOR_BYTES_MIN, base }: { vectorBytesMin?: number; base?: Base | undefined } = {},
): Encoded & Base {
  const encoder = new Encoder([...IDENTITIES.values(), ...keep], vectorBytesMin, base);
  encoder.put(root, 0);
  const tables = new TextEncoder().encode(JSON.stringify([[...encoder.strings.keys()], encoder.shapes]));
  const body = encoder.out.written();
  const bytes = new Uint8Array(8 + tables.length + body.length);
  new DataView(bytes.buffer).setFloat64(0, tables.length, true);
  bytes.set(tables, 8);
  bytes.set(body, 8 + tables.length);
  return { bytes, kept: encoder.kept, tokens: encoder.tokens, lengths: encoder.lengths };
}

/** Appends its objects to `copies`, which must hold those of its base. */
export function decodeGraph({ bytes, kept }: Encoded, copies: unknown[] = []): unknown {
  return new Decoder(new ByteReader(bytes), kept, copies).take();
}

/** Stands for the token of an object that is to be kept, but has not occurred yet. */
const TO_KEEP = -1;

class Encoder {
  readonly out = new ByteWriter();
  readonly kept: unknown[] = [];
  readonly strings = new Map<string, number>();
  readonly shapes: Shape[] = [];
  /** Indexes of the shapes, by their last key. */
  private readonly shapesByKey = new Map<string | undefined, number[]>();
  /** The token for each further occurrence of an object. */
  readonly tokens = new Map<unknown, number>();
  readonly lengths: number[] = [];
  private copies: number;
  private readonly vectorBytesMin: number;
  private readonly base: Base | undefined;

  constructor(keep: readonly object[], vectorBytesMin: number, base: Base | undefined) {
    this.base = base;
    this.copies = base?.lengths.length ?? 0;
    this.vectorBytesMin = vectorBytesMin;
    for (const value of keep) this.tokens.set(value, TO_KEEP);
  }

  put(value: unknown, depth: number): void {
    if (typeof value === "number") this.putNumber(value);
    else if (typeof value === "string") this.putString(value);
    else if (value === undefined || value === null || typeof value === "boolean")
      this.token(CONSTANT, CONSTANTS.indexOf(value));
    else {
      const token = this.tokens.get(value);
      if (token === undefined && typeof value === "object") this.putObject(value, depth + 1);
      else if (token === undefined || token === TO_KEEP) this.keep(value);
      else this.out.integer(token);
    }
  }

  private token(kind: number, argument: number): void {
    this.out.integer(8 * argument + kind);
  }

  private putNumber(value: number): void {
    if (value >>> 0 === value && value < INTEGER_LIMIT && !Object.is(value, -0)) this.token(INTEGER, value);
    else {
      this.token(OTHER, DOUBLE);
      this.out.double(value);
    }
  }

  private putString(value: string): void {
    let index = this.strings.get(value);
    if (index === undefined) {
      index = this.strings.size;
      this.strings.set(value, index);
    }
    this.token(STRING, index);
  }

  private keep(value: unknown): void {
    this.tokens.set(value, 8 * this.kept.length + KEPT);
    this.token(KEPT, this.kept.push(value) - 1);
  }

  /** Must precede the object's contents, which may refer to it. */
  private begin(value: object, kind: number, argument: number): void {
    this.tokens.set(value, 8 * this.copies++ + SEEN);
    this.lengths.push(kind === ARRAY ? argument : 0);
    this.token(kind, argument);
  }

  private tokenInBase(value: object): number | undefined {
    const token = this.base?.tokens.get(value);
    if (token === undefined || (token & 7) !== SEEN) return undefined;
    return Array.isArray(value) && value.length !== this.base?.lengths[token >>> 3] ? undefined : token;
  }

  private putObject(value: object, depth: number): void {
    const inBase = this.tokenInBase(value);
    if (inBase !== undefined) {
      this.out.integer(inBase);
      return;
    }
    if (depth > DEPTH_MAX) throw new TooDeepError();
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Array.prototype) {
      const items = value as readonly unknown[];
      this.begin(value, ARRAY, items.length);
      for (let i = 0; i < items.length; i++) this.put(items[i], depth);
    } else if (prototype === Object.prototype) this.putRecord(value, -1, depth);
    else if (prototype === Map.prototype || prototype === Set.prototype) {
      const collection = value as Map<unknown, unknown> | Set<unknown>;
      const isMap = prototype === Map.prototype;
      this.begin(value, OTHER, isMap ? MAP : SET);
      this.out.integer(collection.size);
      collection.forEach((item: unknown, key: unknown) => {
        if (isMap) this.put(key, depth);
        this.put(item, depth);
      });
    } else if (ArrayBuffer.isView(value)) this.putTyped(value);
    else {
      const type = SNAPSHOT_CLASSES.findIndex((one) => one.prototype === prototype);
      if (type < 0) this.keep(value);
      else this.putRecord(value, type, depth);
    }
  }

  private putTyped(value: ArrayBufferView): void {
    const type = vectorTypeOf(value);
    if (type === undefined || value.byteLength >= this.vectorBytesMin) this.keep(value);
    else {
      this.begin(value, OTHER, TYPED);
      this.token(TYPED_ARRAYS.indexOf(type), value.byteLength);
      this.out.raw(bytesOf(value));
    }
  }

  private putRecord(value: object, type: number, depth: number): void {
    const fields: readonly unknown[] = Object.values(value);
    if (fields.some(isFunction)) {
      this.keep(value);
      return;
    }
    for (let i = 0; i < MARK_SETS.length; i++) {
      if (!MARK_SETS[i]?.has(value)) continue;
      this.token(OTHER, MARKED);
      this.put(MARK_SETS[i], depth);
    }
    this.begin(value, RECORD, this.shapeOf(type, Object.keys(value)));
    for (let i = 0; i < fields.length; i++) this.put(fields[i], depth);
  }

  private shapeOf(type: number, keys: readonly string[]): number {
    const lastKey = keys[keys.length - 1];
    const similar = this.shapesByKey.get(lastKey) ?? [];
    for (let i = similar.length - 1; i >= 0 && i >= similar.length - SHAPES_COMPARED; i--) {
      const shape = this.shapes[similar[i] as number] as Shape;
      if (shape[0] === type && isSameList(shape[1], keys)) return similar[i] as number;
    }
    similar.push(this.shapes.length);
    this.shapesByKey.set(lastKey, similar);
    return this.shapes.push([type, keys]) - 1;
  }
}

const isFunction = (value: unknown): boolean => typeof value === "function";

function isSameList(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

class Decoder {
  private readonly input: ByteReader;
  private readonly strings: readonly string[];
  private readonly shapes: readonly Shape[];
  private readonly kept: readonly unknown[];
  private readonly copies: unknown[];

  constructor(input: ByteReader, kept: readonly unknown[], copies: unknown[]) {
    this.copies = copies;
    this.input = input;
    [this.strings, this.shapes] = JSON.parse(new TextDecoder().decode(input.raw(input.double())));
    this.kept = kept;
  }

  take(): unknown {
    const token = this.input.integer();
    const argument = token >>> 3;
    switch (token & 7) {
      case INTEGER:
        return argument;
      case STRING:
        return this.strings[argument];
      case SEEN:
        return this.copies[argument];
      case KEPT:
        return this.kept[argument];
      case CONSTANT:
        return CONSTANTS[argument];
      case ARRAY: {
        const items = this.begin<unknown[]>([]);
        for (let i = 0; i < argument; i++) items.push(this.take());
        return items;
      }
      case RECORD:
        return this.takeRecord(this.shapes[argument] as Shape);
      default:
        return this.takeOther(argument);
    }
  }

  private begin<T>(copy: T): T {
    this.copies.push(copy);
    return copy;
  }

  private takeRecord([type, keys]: Shape): object {
    const Class = type < 0 ? undefined : (SNAPSHOT_CLASSES[type] as new () => object);
    const record = this.begin(Class === undefined ? {} : new Class()) as Record<string, unknown>;
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i] as string;
      // Assigning to this key would set the prototype.
      if (key === "__proto__") Object.defineProperty(record, key, OWN_FIELD);
      record[key] = this.take();
    }
    return record;
  }

  private takeOther(kind: number): unknown {
    const { input } = this;
    if (kind === DOUBLE) return input.double();
    if (kind === MARKED) {
      const marks = this.take() as WeakSet<object>;
      const record = this.take() as object;
      marks.add(record);
      return record;
    }
    const count = input.integer();
    if (kind === TYPED)
      return this.begin(new (TYPED_ARRAYS[count & 7] as VectorType)(input.raw(count >>> 3).buffer));
    const collection = this.begin(kind === MAP ? new Map<unknown, unknown>() : new Set<unknown>());
    for (let i = 0; i < count; i++) {
      if (collection instanceof Map) collection.set(this.take(), this.take());
      else collection.add(this.take());
    }
    return collection;
  }
}
