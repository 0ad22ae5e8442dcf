/** One column as it was read, in about ten bytes a cell. Its type is decided later, so a correction needs no second parse. */

import { CELL, type Cell, categoryKey, isNumber } from "./cells.ts";

/** Further distinct texts share the code −1. */
const WORDS_MAX = 10_000;
/** Enough for a column of categories; a numeric column stops collecting early. */
const OTHER_SPELLINGS_MAX = 256;
/** Longer texts are neither dates nor quantities. */
const UNLISTED_LENGTH_MAX = 48;
const UNLISTED_PER_BLOCK = 4_096;
/** A column with more distinct numbers holds measurements, whose spelling does not matter. */
const NUMBER_SPELLINGS_MAX = 4_096;

export interface Example {
  readonly line: number;
  readonly text: string;
}

export class Column {
  readonly name: string;
  length = 0;
  /** A `CellKind` for each row. */
  kinds: Uint8Array;
  /** The number, or for text its index in `words`. */
  values: Float64Array;
  /** The first spelling of each distinct text. */
  readonly words: string[] = [];
  /** Both by `CellKind`. */
  readonly counts: number[] = Object.values(CELL).map(() => 0);
  readonly examples: (Example | undefined)[] = [];
  /** Texts that would be numbers in another column. */
  readonly codes: ReadonlySet<string>;
  /** The distinct numbers as they were written; empty if there are too many. */
  numberSpellings: string[] = [];
  /** Each number's index in `numberSpellings`, by row and by spelling. */
  #spelled: { rows: Uint16Array; readonly indices: Map<string, number> } | undefined;
  readonly #codeBySpelling = new Map<string, number>();
  readonly #codeByKey = new Map<string, number>();
  /** Of numbers and missing values. */
  readonly #otherSpellings = new Set<string>();
  /** The texts that have the code −1, joined into blocks, which take far less memory than single strings. */
  readonly #unlistedBlocks: string[] = [];
  #unlisted: string[] = [];
  readonly #unlistedHashes: number[] = [];

  constructor(name: string, capacity: number, codes: ReadonlySet<string> = new Set()) {
    this.name = name;
    this.codes = codes;
    this.#spelled = { rows: new Uint16Array(capacity), indices: new Map() };
    this.kinds = new Uint8Array(capacity);
    this.values = new Float64Array(capacity);
  }

  get hasTooManyWords(): boolean {
    return this.words.length === WORDS_MAX;
  }

  count(kind: number): number {
    return this.counts[kind] ?? 0;
  }

  push({ kind, value }: Cell, text: string, line: number): void {
    if (this.length === this.kinds.length) this.#grow();
    this.kinds[this.length] = kind;
    this.values[this.length] = kind === CELL.text ? this.#codeOf(text) : value;
    if (isNumber(kind)) this.#keepSpelling(text);
    this.length++;
    this.counts[kind] = this.count(kind) + 1;
    this.examples[kind] ??= { line, text };
    if (kind !== CELL.text && this.#otherSpellings.size < OTHER_SPELLINGS_MAX) this.#otherSpellings.add(text);
  }

  /** The distinct cells as they were written. */
  spellings(): readonly string[] {
    return [...this.#codeBySpelling.keys(), ...this.#otherSpellings];
  }

  /** Takes over the other spellings of its words from the column that it was copied from. */
  copySpellings(original: Column): void {
    for (const spelling of original.#codeBySpelling.keys()) {
      const code = this.#codeByKey.get(categoryKey(spelling));
      if (code !== undefined) this.#codeBySpelling.set(spelling, code);
    }
  }

  /** Undefined for a cell that is no number, and in a column with too many. */
  numberSpellingAt(row: number): string | undefined {
    return isNumber(this.kinds[row] as number)
      ? this.numberSpellings[this.#spelled?.rows[row] ?? -1]
      : undefined;
  }

  /** A hash for each of `unlistedTexts`, which tells them apart whatever their length. */
  unlistedKeys(): Iterator<number, undefined> {
    return this.#unlistedHashes.values();
  }

  /** In the order of their rows. One that cannot be a date or a quantity is empty. */
  *unlistedTexts(): Generator<string, undefined> {
    for (const block of this.#unlistedBlocks) yield* block.split("\n");
    yield* this.#unlisted;
  }

  /** Every text at least once. */
  *texts(): Generator<string> {
    yield* this.words;
    yield* this.unlistedTexts();
  }

  /** The first spelling of a text, if the column has it. */
  wordFor(text: string): string | undefined {
    return this.words[this.#codeByKey.get(categoryKey(text)) ?? -1];
  }

  #codeOf(text: string): number {
    const known = this.#codeBySpelling.get(text);
    if (known !== undefined) return known;
    const key = categoryKey(text);
    if (this.hasTooManyWords) return this.#codeByKey.get(key) ?? this.#addUnlisted(text, key);
    const code = this.#codeByKey.get(key) ?? this.words.push(text) - 1;
    this.#codeByKey.set(key, code);
    this.#codeBySpelling.set(text, code);
    return code;
  }

  #keepSpelling(text: string): void {
    const spelled = this.#spelled;
    if (spelled === undefined) return;
    let index = spelled.indices.get(text);
    if (index === undefined) {
      index = this.numberSpellings.push(text) - 1;
      spelled.indices.set(text, index);
    }
    spelled.rows[this.length] = index;
    if (index === NUMBER_SPELLINGS_MAX) [this.#spelled, this.numberSpellings] = [undefined, []];
  }

  #addUnlisted(text: string, key: string): number {
    this.#unlistedHashes.push(hashOf(key));
    const isKept = text.length <= UNLISTED_LENGTH_MAX && /\d/.test(text) && !text.includes("\n");
    if (this.#unlisted.push(isKept ? text : "") === UNLISTED_PER_BLOCK) {
      this.#unlistedBlocks.push(this.#unlisted.join("\n"));
      this.#unlisted = [];
    }
    return -1;
  }

  #grow(): void {
    const { kinds, values } = this;
    this.kinds = new Uint8Array(2 * this.length + 1);
    this.values = new Float64Array(this.kinds.length);
    this.kinds.set(kinds);
    this.values.set(values);
    if (this.#spelled === undefined) return;
    const { rows } = this.#spelled;
    this.#spelled.rows = new Uint16Array(this.kinds.length);
    this.#spelled.rows.set(rows);
  }
}

/** Of 52 bits, so that a million identifiers hardly ever collide. */
function hashOf(text: string): number {
  let [high, low] = [0x811c9dc5, 0x9e3779b1];
  for (let i = 0; i < text.length; i++) {
    high = Math.imul(high ^ text.charCodeAt(i), 0x01000193);
    low = Math.imul(low ^ (low >>> 15) ^ text.charCodeAt(i), 0x85ebca6b);
  }
  return (high >>> 0) * 0x100000 + (low >>> 12);
}
