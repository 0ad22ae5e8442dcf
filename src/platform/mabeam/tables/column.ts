/** One column as it was read, in nine bytes a cell. Its type is decided later, so a correction needs no second parse. */

import { CELL, type Cell, categoryKey } from "./cells.ts";

/** Further distinct texts share the code −1. */
const WORDS_MAX = 10_000;
/** Enough for a column of categories; a numeric column stops collecting early. */
const OTHER_SPELLINGS_MAX = 256;
/** Longer texts are neither dates nor quantities. */
const UNLISTED_LENGTH_MAX = 48;
const UNLISTED_PER_BLOCK = 4_096;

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
  readonly #codeBySpelling = new Map<string, number>();
  readonly #codeByKey = new Map<string, number>();
  /** Of numbers and missing values. */
  readonly #otherSpellings = new Set<string>();
  /** The texts that have the code −1, joined into blocks, which take far less memory than single strings. */
  readonly #unlistedBlocks: string[] = [];
  #unlisted: string[] = [];

  constructor(name: string, capacity: number) {
    this.name = name;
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
    this.length++;
    this.counts[kind] = this.count(kind) + 1;
    this.examples[kind] ??= { line, text };
    if (kind !== CELL.text && this.#otherSpellings.size < OTHER_SPELLINGS_MAX) this.#otherSpellings.add(text);
  }

  /** The distinct cells as they were written. */
  spellings(): readonly string[] {
    return [...this.#codeBySpelling.keys(), ...this.#otherSpellings];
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
    if (this.hasTooManyWords) return this.#codeByKey.get(key) ?? this.#addUnlisted(text);
    const code = this.#codeByKey.get(key) ?? this.words.push(text) - 1;
    this.#codeByKey.set(key, code);
    this.#codeBySpelling.set(text, code);
    return code;
  }

  #addUnlisted(text: string): number {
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
  }
}
