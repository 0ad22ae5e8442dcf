/**
 * Captures of a run in a `PageStore`.
 *
 * The world and the checkers' memory are one graph, because checkers compare what they remember with the world by identity.
 * Long vectors, full chunks of the domain log and groups of samples are `Part`s, which captures share.
 *
 * Most of the graph outlives many captures, such as Raft's log. So a whole capture is the base of the following ones, which
 * hold only the objects that it lacks.
 */

import type { RunCapture } from "#analysis/run/run-capture.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { bytesOf } from "./bytes.ts";
import { PAGE_BYTES } from "./cache-file.ts";
import { type Base, decodeGraph, encodeGraph, type VectorType, vectorTypeOf } from "./graph-codec.ts";
import { type Extent, type Page, type PageStore, pagesOf } from "./page-store.ts";
import { bestBase, packWords, unpackWords, wordsOf } from "./vector-codec.ts";

const SAMPLE_GROUP_US = 32_000_000;
/** A base has served its time when a graph that uses it has more than this share of its size. */
const BASE_SHARE_MAX = 0.5;

export interface StoredCapture {
  readonly extent: Extent;
  readonly base: StoredCapture | undefined;
  /** With a `Part` in place of each value that is on disk. */
  readonly kept: readonly unknown[];
  /** All that it refers to, including those that earlier captures have written. */
  readonly pages: readonly Page[];
}

/** A serialised capture. It holds on to the parts that it shares until it is written or discarded. */
export interface Draft {
  /** What writing it adds. */
  readonly bytes: number;
  write(): StoredCapture;
  discard(): void;
}

// The parts of a capture that are written once and shared by all captures that hold them: long vectors, and graphs of history.
//
// Invariant: a part's base was written with it, and is needed for as long as it is.

/** The base of a vector is one of the last so many of its length. */
const CANDIDATES_MAX = 24;

class Part {
  /** Set when it is written. */
  extent: Extent = { pages: [], offset: 0, length: 0 };
  /** A vector's type, or a graph's kept values. */
  readonly #content: VectorType | readonly unknown[];
  /** Of a delta-coded vector, else 0. */
  readonly #wordCount: number;
  readonly #base: Part | undefined;

  constructor(content: VectorType | readonly unknown[], wordCount = 0, base?: Part) {
    this.#content = content;
    this.#wordCount = wordCount;
    this.#base = base;
  }

  /** Adds the pages that reading it needs. `visited` holds the parts whose pages have been added. */
  collectPages(pages: Set<Page>, visited: Set<Part>): void {
    for (let part: Part | undefined = this; part !== undefined && !visited.has(part); part = part.#base) {
      visited.add(part);
      for (const page of pagesOf(part.extent)) pages.add(page);
    }
  }

  isOnDisk(): boolean {
    for (let part: Part | undefined = this; part !== undefined; part = part.#base)
      if (pagesOf(part.extent).some(({ references }) => references === 0)) return false;
    return true;
  }

  /** Takes the value from `known`, or reads it and adds it there, after its bases. */
  value(known: Map<Part, object>, read: (extent: Extent) => Uint8Array<ArrayBuffer>): object {
    const missing: Part[] = [];
    for (let part: Part | undefined = this; part !== undefined && !known.has(part); part = part.#base)
      missing.push(part);
    for (const part of missing.reverse()) known.set(part, part.#decode(read(part.extent), known));
    return known.get(this) as object;
  }

  #decode(bytes: Uint8Array<ArrayBuffer>, known: ReadonlyMap<Part, object>): object {
    const content = this.#content;
    if (typeof content !== "function") return decodeGraph({ bytes, kept: content }) as object;
    if (this.#wordCount === 0) return new content(bytes.buffer);
    const base = this.#base && wordsOf(known.get(this.#base) as ArrayBufferView);
    return new content(unpackWords(bytes, this.#wordCount, base).buffer);
  }
}

interface EncodedPart {
  readonly value: object;
  readonly part: Part;
  readonly bytes: Uint8Array;
}

/** Graphs keep the objects of `keep`. */
function encodeParts(values: readonly object[], keep: ReadonlySet<object>): readonly EncodedPart[] {
  const byLength = new Map<number, { words: Int32Array[]; parts: Part[] }>();
  return values.map((value) => {
    const type = vectorTypeOf(value);
    if (type === undefined) {
      const { bytes, kept } = encodeGraph(value, keep, { vectorBytesMin: Number.POSITIVE_INFINITY });
      return { value, part: new Part(kept), bytes };
    }
    const words = wordsOf(value as ArrayBufferView);
    if (words === undefined) return { value, part: new Part(type), bytes: bytesOf(value as ArrayBufferView) };
    const recent = byLength.get(words.length) ?? { words: [], parts: [] };
    const base = bestBase(words, recent.words);
    const part = new Part(type, words.length, recent.parts[base]);
    byLength.set(words.length, {
      words: [...recent.words.slice(1 - CANDIDATES_MAX), words],
      parts: [...recent.parts.slice(1 - CANDIDATES_MAX), part],
    });
    return { value, part, bytes: packWords(words, recent.words[base]) };
  });
}

export class CaptureStore {
  readonly #pages: PageStore;
  readonly #isInMemory: boolean;
  #base: (Base & { readonly stored: StoredCapture }) | undefined;
  readonly #parts = new WeakMap<object, Part>();
  /** The parts of the capture that was written or read last. Most need not be read again, and datasets keep their identity. */
  #resident = new Map<Part, object>();
  /** By their last sample. */
  readonly #sampleGroups = new WeakMap<Sample, readonly Sample[]>();

  /**
   * A store in memory leaves samples and domain events as they are, because a recent capture shares them with the run. It
   * uses no base, whose objects would take the space that it saves.
   */
  constructor(pages: PageStore, { isInMemory = false } = {}) {
    this.#isInMemory = isInMemory;
    this.#pages = pages;
  }

  draft(capture: RunCapture): Draft {
    const samples = this.#grouped(capture.samples);
    const history = new Set<object>([...samples, ...capture.domain.chunks]);
    // The timeline compares inputs by identity. Scrapes share their lists of metrics.
    const { inputs } = capture.world;
    const metrics = new Set(capture.samples.flatMap(({ scrape }) => (scrape ? [scrape.metrics] : [])));
    const base = this.#base?.stored.pages.every(({ references }) => references > 0) ? this.#base : undefined;
    const { bytes, kept, tokens, lengths } = encodeGraph({ ...capture, samples }, [...history, ...inputs], {
      base,
    });
    const values = kept.filter(
      (one): one is object => (!this.#isInMemory && history.has(one as object)) || !!vectorTypeOf(one),
    );
    const known = new Map<object, Part>();
    const [needed, visited] = [new Set<Page>(base?.stored.pages), new Set<Part>()];
    for (const value of values) {
      const part = this.#parts.get(value);
      if (!part?.isOnDisk()) continue;
      known.set(value, part);
      part.collectPages(needed, visited);
    }
    const fresh = encodeParts(
      values.filter((value) => !known.has(value)),
      metrics,
    );
    const shared = [...needed];
    this.#pages.retain(shared);
    const length = fresh.reduce((sum, part) => sum + part.bytes.length, bytes.length);
    return {
      bytes: PAGE_BYTES * Math.ceil(length / PAGE_BYTES),
      discard: () => this.#pages.release(shared),
      write: () => {
        const [extent, ...extents] = this.#pages.write([bytes, ...fresh.map((part) => part.bytes)]);
        const { pages } = extent as Extent;
        this.#pages.retain(pages);
        for (const [i, { value, part }] of fresh.entries()) {
          part.extent = extents[i] as Extent;
          known.set(value, part);
        }
        this.#makeResident(known, base?.stored);
        const named = kept.map((one) => known.get(one as object) ?? one);
        const stored = {
          extent: extent as Extent,
          base: base?.stored,
          kept: named,
          pages: [...shared, ...pages],
        };
        if (base === undefined) {
          const isWorthIt = !this.#isInMemory && bytes.length > PAGE_BYTES;
          this.#base = isWorthIt ? { tokens, lengths, stored } : undefined;
        } else if (bytes.length > BASE_SHARE_MAX * base.stored.extent.length) this.#base = undefined;
        return stored;
      },
    };
  }

  /** Throws if the file is damaged. */
  read(stored: StoredCapture): RunCapture {
    // The run goes on with copies, which the base does not know.
    this.#base = undefined;
    const parts = new Map<object, Part>();
    const copies: unknown[] = [];
    const decode = ({ extent, kept }: StoredCapture): unknown => {
      const values = kept.map((one) => {
        if (!(one instanceof Part)) return one;
        const value = one.value(this.#resident, (own) => this.#pages.read(own));
        parts.set(value, one);
        return value;
      });
      return decodeGraph({ bytes: this.#pages.read(extent), kept: values }, copies);
    };
    if (stored.base !== undefined) decode(stored.base);
    const capture = decode(stored) as Omit<RunCapture, "samples"> & {
      readonly samples: readonly (readonly Sample[])[];
    };
    this.#makeResident(parts);
    for (const group of capture.samples) this.#sampleGroups.set(group.at(-1) as Sample, group);
    return { ...capture, samples: capture.samples.flat() };
  }

  /** The base's parts stay, because a capture names a dataset only through its base. */
  #makeResident(parts: ReadonlyMap<object, Part>, base?: StoredCapture): void {
    const inBase = new Set(base?.kept);
    this.#resident = new Map([...this.#resident].filter(([part]) => inBase.has(part)));
    for (const [value, part] of parts) {
      this.#resident.set(part, value);
      this.#parts.set(value, part);
    }
  }

  /** A group that has not changed is the same array as before. */
  #grouped(samples: readonly Sample[]): readonly (readonly Sample[])[] {
    const groups = new Map<number, Sample[]>();
    for (const sample of samples) {
      const key = Math.floor(sample.atUs / SAMPLE_GROUP_US);
      if (!groups.get(key)?.push(sample)) groups.set(key, [sample]);
    }
    return Array.from(groups.values(), (group) => {
      const last = group.at(-1) as Sample;
      const known = this.#sampleGroups.get(last);
      if (known?.length === group.length && known.every((one, i) => one === group[i])) return known;
      this.#sampleGroups.set(last, group);
      return group;
    });
  }
}
