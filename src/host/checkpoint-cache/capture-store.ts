/**
 * Captures of a run in a `PageStore`.
 *
 * The world and the checkers' memory are one graph, because checkers compare what they remember with the world by identity.
 * Long vectors, full chunks of the domain log and groups of samples are *parts*: each is written once, and shared by all
 * captures that hold it.
 */

import type { RunCapture } from "../../analysis/run/run-capture.ts";
import type { Sample } from "../../analysis/run/samples.ts";
import { bytesOf } from "./bytes.ts";
import { PAGE_BYTES } from "./cache-file.ts";
import { decodeGraph, encodeGraph, type VectorType, vectorTypeOf } from "./graph-codec.ts";
import { type Extent, type Page, type PageStore, pagesOf } from "./page-store.ts";

const SAMPLE_GROUP_US = 32_000_000;

/** Stands for a vector or a graph among the kept values of a capture. */
class Part {
  readonly extent: Extent;
  /** A vector's type, or a graph's kept values. */
  readonly content: VectorType | readonly unknown[];

  constructor(extent: Extent, content: Part["content"]) {
    this.extent = extent;
    this.content = content;
  }
}

export interface StoredCapture {
  readonly extent: Extent;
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

export class CaptureStore {
  readonly #pages: PageStore;
  readonly #parts = new WeakMap<object, Part>();
  /** The parts of the capture that was written or read last. Most need not be read again, and datasets keep their identity. */
  #resident = new Map<Part, object>();
  /** By their last sample. */
  readonly #sampleGroups = new WeakMap<Sample, readonly Sample[]>();

  constructor(pages: PageStore) {
    this.#pages = pages;
  }

  draft(capture: RunCapture): Draft {
    const samples = this.#grouped(capture.samples);
    const history = new Set<object>([...samples, ...capture.domain.chunks]);
    // The timeline compares inputs by identity. Scrapes share their lists of metrics.
    const { inputs } = capture.world;
    const metrics = new Set(capture.samples.flatMap(({ scrape }) => (scrape ? [scrape.metrics] : [])));
    const { bytes, kept } = encodeGraph({ ...capture, samples }, [...history, ...inputs]);
    const values = kept.filter((one): one is object => history.has(one as object) || !!vectorTypeOf(one));
    const known = new Map(values.flatMap((value) => this.#onDisk(value)));
    const fresh = values
      .filter((value) => !known.has(value))
      .map((value) => ({ value, ...serialised(value, metrics) }));
    const shared = [...new Set([...known.values()].flatMap(({ extent }) => pagesOf(extent)))];
    this.#pages.retain(shared);
    const length = fresh.reduce((sum, part) => sum + part.bytes.length, bytes.length);
    return {
      bytes: PAGE_BYTES * Math.ceil(length / PAGE_BYTES),
      discard: () => this.#pages.release(shared),
      write: () => {
        const [extent, ...extents] = this.#pages.write([bytes, ...fresh.map((part) => part.bytes)]);
        const { pages } = extent as Extent;
        this.#pages.retain(pages);
        for (const [i, { value, content }] of fresh.entries())
          known.set(value, new Part(extents[i] as Extent, content));
        this.#makeResident(known);
        const named = kept.map((one) => known.get(one as object) ?? one);
        return { extent: extent as Extent, kept: named, pages: [...shared, ...pages] };
      },
    };
  }

  /** Throws if the file is damaged. */
  read({ extent, kept }: StoredCapture): RunCapture {
    const bytes = this.#pages.read(extent);
    const parts = new Map<object, Part>();
    const values = kept.map((one) => {
      if (!(one instanceof Part)) return one;
      const value = this.#resident.get(one) ?? this.#readPart(one);
      parts.set(value, one);
      return value;
    });
    this.#makeResident(parts);
    const capture = decodeGraph({ bytes, kept: values }) as Omit<RunCapture, "samples"> & {
      readonly samples: readonly (readonly Sample[])[];
    };
    for (const group of capture.samples) this.#sampleGroups.set(group.at(-1) as Sample, group);
    return { ...capture, samples: capture.samples.flat() };
  }

  #onDisk(value: object): readonly (readonly [object, Part])[] {
    const part = this.#parts.get(value);
    return part !== undefined && pagesOf(part.extent).every(({ references }) => references > 0)
      ? [[value, part]]
      : [];
  }

  #readPart({ extent, content }: Part): object {
    const bytes = this.#pages.read(extent);
    if (typeof content === "function") return new content(bytes.buffer);
    return decodeGraph({ bytes, kept: content }) as object;
  }

  #makeResident(parts: ReadonlyMap<object, Part>): void {
    this.#resident = new Map();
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

function serialised(value: object, keep: Iterable<object>): { bytes: Uint8Array; content: Part["content"] } {
  const type = vectorTypeOf(value);
  if (type !== undefined) return { bytes: bytesOf(value as ArrayBufferView), content: type };
  const { bytes, kept } = encodeGraph(value, keep, Number.POSITIVE_INFINITY);
  return { bytes, content: kept };
}
