/**
 * Decides which checkpoints of a timeline are written to disk, and which are dropped when space runs out. Once the
 * writes have become sparse, `LastMinute` takes the checkpoints between them.
 *
 * Invariants
 * - It is only a cache. After any failure it drops all its checkpoints, and the timeline goes on with those in memory.
 * - Writes are spaced by their size, so the rate has the same bound for every scenario and machine.
 */

import type { Branch } from "#analysis/timeline/branch.ts";
import type { Checkpoint, StoredCheckpoint } from "#analysis/timeline/checkpoint.ts";
import type { CheckpointCache, DiskRecording } from "#analysis/timeline/checkpoint-cache.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { CacheFile, CacheProblem, FileOwner, OpenCacheFile } from "./cache-file.ts";
import { CaptureStore, type Draft, type StoredCapture } from "./capture-store.ts";
import { TooDeepError } from "./graph-codec.ts";
import { type Page, type PageFile, PageStore } from "./page-store.ts";

const MINUTE_US = 60_000_000;
/** A branch's first minutes are those that people rewind. At this rate they fit into the cache. */
const DENSE = { untilUs: 10.5 * MINUTE_US, bytesPerMinute: 44e6 };
/** After that, a page may be left playing for days. This rate holds in wall time too. */
const SETTLED_BYTES_PER_MINUTE = 7e6;
/** Writing may take a sixth of the time. */
const COST_SHARE = 6;
/** Space is asked for this far ahead, because it is granted asynchronously. */
const RESERVE_BYTES = 12e6;
/** Larger checkpoints are too far apart on disk to replace those in memory. So are those of a cache that is full at this size. */
const SUFFICIENT = { checkpointBytesMax: 4e6, cacheBytesMin: 120e6 };
/** Bound the memory that stored checkpoints keep: their pids, references and lists of pages. */
const CHECKPOINTS_MAX = 1_000;
const KEPT_VALUES_MAX = 600_000;

export interface DiskCacheOptions {
  readonly open: OpenCacheFile;
  /** Wall clock in milliseconds. */
  readonly clock: () => number;
  /** Writes every checkpoint that is offered, for tests of time travel. */
  readonly isUnpaced?: boolean;
}

const BYTES_MAX = 34e6;
const SPAN_US = 60 * SECOND_US;
/** Bounds their number, and with it the pids and references that they keep. */
const GAP_MIN_US = SECOND_US;

interface Entry {
  readonly branch: Branch;
  readonly stored: StoredCheckpoint;
  readonly pages: readonly Page[];
}

/**
 * Dense checkpoints of a long run's last minute, for which the disk's write rate is too low. They stay in memory, but
 * serialised, which takes about half the space.
 *
 * Invariant: their pages never exceed `BYTES_MAX`. They are spaced by their size, so that a minute fits.
 */
class LastMinute {
  /** What the newest checkpoint has added, or would have. */
  newestBytes: number | undefined;
  readonly #pages = new PageStore(fileInMemory());
  readonly #captures = new CaptureStore(this.#pages, { isInMemory: true });
  /** Oldest first. */
  readonly #entries: Entry[] = [];

  /** Whether one is due so long after the last checkpoint, be that here or on disk. */
  isDue(gapUs: number): boolean {
    return gapUs >= Math.max(GAP_MIN_US, (SPAN_US * (this.newestBytes ?? 0)) / BYTES_MAX);
  }

  /** Appends to `branch.stored`. False if it would displace most of the others. */
  add(branch: Branch, { capture, ...place }: Checkpoint): boolean {
    const draft = this.#captures.draft(capture);
    this.newestBytes = draft.bytes;
    const isOver = (): boolean => this.#pages.bytes + draft.bytes > BYTES_MAX;
    const isSurplus = (): boolean => place.nowUs - (this.#entries[1]?.stored.nowUs ?? place.nowUs) >= SPAN_US;
    while (3 * draft.bytes <= BYTES_MAX && (isOver() || isSurplus()) && this.#dropOldest());
    if (isOver()) {
      draft.discard();
      return false;
    }
    this.#list(branch, place, draft.write());
    return true;
  }

  /** It is apart from `add`, so that `load` does not keep the draft and its capture alive. */
  #list(branch: Branch, place: Omit<Checkpoint, "capture">, written: StoredCapture): void {
    const stored: StoredCheckpoint = {
      ...place,
      load: () =>
        branch.stored.includes(stored) ? { ...place, capture: this.#captures.read(written) } : undefined,
    };
    branch.stored.push(stored);
    this.#entries.push({ branch, stored, pages: written.pages });
  }

  #dropOldest(): boolean {
    const gone = this.#entries.shift();
    if (gone === undefined) return false;
    gone.branch.stored.splice(gone.branch.stored.indexOf(gone.stored), 1);
    this.#pages.release(gone.pages);
    return true;
  }
}

/** Free places are written again, so it grows no larger than its pages have been. */
function fileInMemory(): PageFile {
  const places = new Map<number, Uint8Array>();
  return {
    read(into, at) {
      into.set(places.get(at) ?? []);
      return into.length;
    },
    write(bytes, at) {
      const place = places.get(at) ?? new Uint8Array(bytes.length);
      place.set(bytes);
      places.set(at, place);
      return bytes.length;
    },
  };
}

export class DiskCache implements CheckpointCache, FileOwner {
  readonly #options: DiskCacheOptions;
  readonly #file: CacheFile;
  readonly #pages: PageStore;
  #captures: CaptureStore;
  readonly #stored = new Map<StoredCheckpoint, StoredCapture>();
  readonly #branches = new Set<Branch>();
  #lastMinute = new LastMinute();
  #keptValues = 0;
  #thinned = 0;
  #problem: CacheProblem | null = null;
  /** The last attempt to write. */
  #last: { branch: Branch; nowUs: number; atMs: number; bytes: number; isWritten: boolean } | undefined;
  /** The last attempt to keep a checkpoint, on disk or in `#lastMinute`. */
  #tried = { nowUs: 0, atMs: 0 };
  /** What the last two writes have cost. The lower one counts, so that a garbage collection delays nothing. */
  #costsMs: readonly [number, number] = [0, 0];
  /** A step back restores the same checkpoint twice. */
  #loaded: { readonly from: StoredCheckpoint; readonly checkpoint: Checkpoint } | undefined;

  constructor(options: DiskCacheOptions) {
    this.#options = options;
    this.#file = options.open(this);
    this.#pages = new PageStore(this.#file);
    this.#captures = new CaptureStore(this.#pages);
  }

  get isSufficient(): boolean {
    if (this.#problem !== null || !this.#last?.isWritten) return false;
    const isCramped = this.#thinned > 0 && this.#file.limitBytes < SUFFICIENT.cacheBytesMin;
    // A sparse write is large for the history that it catches up on.
    const bytes = Math.min(this.#last.bytes, this.#lastMinute.newestBytes ?? Number.POSITIVE_INFINITY);
    return bytes <= SUFFICIENT.checkpointBytesMax && !isCramped;
  }

  isDue(branch: Branch, nowUs: number): boolean {
    if (this.#problem !== null) return false;
    const last = this.#last;
    this.#file.reserve(this.#pages.bytes + RESERVE_BYTES + 4 * (last?.bytes ?? 0));
    if (this.#file.limitBytes === 0) return false;
    if (last?.branch !== branch || this.#options.isUnpaced) return true;
    if (this.#options.clock() - this.#tried.atMs < COST_SHARE * Math.min(...this.#costsMs)) return false;
    if (this.#isWriteDue(branch, nowUs)) return true;
    return isSettled(branch, nowUs) && this.isSufficient && this.#lastMinute.isDue(nowUs - this.#tried.nowUs);
  }

  add(branch: Branch, checkpoint: Checkpoint): boolean {
    const { nowUs } = checkpoint;
    this.#tried = { nowUs, atMs: this.#options.clock() };
    try {
      const isBetweenWrites = isSettled(branch, nowUs) && !this.#isWriteDue(branch, nowUs);
      const isKept = isBetweenWrites
        ? this.#lastMinute.add(branch, checkpoint)
        : this.#write(branch, checkpoint);
      this.#costsMs = [this.#options.clock() - this.#tried.atMs, this.#costsMs[0]];
      return isKept;
    } catch (error) {
      if (!(error instanceof TooDeepError)) this.fail("full");
      return false;
    }
  }

  #isWriteDue(branch: Branch, nowUs: number): boolean {
    const last = this.#last;
    if (last?.branch !== branch || this.#options.isUnpaced) return true;
    const minutes = (nowUs - last.nowUs) / MINUTE_US;
    if (!isSettled(branch, nowUs)) return minutes * DENSE.bytesPerMinute >= last.bytes;
    const wallMinutes = (this.#options.clock() - last.atMs) / 60_000;
    return Math.min(minutes, wallMinutes) * SETTLED_BYTES_PER_MINUTE >= last.bytes;
  }

  #write(branch: Branch, checkpoint: Checkpoint): boolean {
    // A state that cannot be written is tried again as seldom as a large one.
    const last = { branch, ...this.#tried, bytes: SUFFICIENT.checkpointBytesMax, isWritten: false };
    this.#last = last;
    const draft = this.#captures.draft(checkpoint.capture);
    last.bytes = draft.bytes;
    last.isWritten = this.#makeRoom(draft);
    if (last.isWritten) this.#list(branch, checkpoint, draft.write());
    else draft.discard();
    return last.isWritten;
  }

  recording(): DiskRecording {
    const { bytes, writtenBytes } = this.#pages;
    return { checkpoints: this.#stored.size, bytes, writtenBytes, problem: this.#problem };
  }

  shrink(limitBytes: number): void {
    while (this.#pages.bytes > limitBytes && this.#thin());
    try {
      this.#pages.compact(limitBytes);
    } catch {
      this.fail("damaged");
    }
  }

  fail(problem: CacheProblem): void {
    if (this.#problem !== null) return;
    this.#problem = problem;
    this.close();
  }

  /** Drops all checkpoints and deletes the file. */
  close(): void {
    this.#problem ??= "refused";
    for (const { stored } of this.#branches) stored.length = 0;
    this.#stored.clear();
    this.#lastMinute = new LastMinute();
    this.#loaded = undefined;
    this.#pages.clear();
    this.#captures = new CaptureStore(this.#pages);
    this.#file.close();
  }

  #list(branch: Branch, { nowUs, steps, events, work, traceSeqs }: Checkpoint, capture: StoredCapture): void {
    const stored: StoredCheckpoint = {
      nowUs,
      steps,
      events,
      work,
      traceSeqs,
      load: () => this.#load(stored),
    };
    branch.stored.push(stored);
    this.#branches.add(branch);
    this.#stored.set(stored, capture);
    this.#keptValues += capture.kept.length;
    this.#loaded = undefined;
    while ((this.#stored.size > CHECKPOINTS_MAX || this.#keptValues > KEPT_VALUES_MAX) && this.#thin());
  }

  #load(from: StoredCheckpoint): Checkpoint | undefined {
    const stored = this.#stored.get(from);
    if (stored === undefined) return undefined;
    try {
      if (this.#loaded?.from !== from) {
        const { load: _, ...place } = from;
        const checkpoint = { ...place, capture: this.#captures.read(stored), bytes: 0, stateBytes: 0 };
        this.#loaded = { from, checkpoint };
      }
      return this.#loaded.checkpoint;
    } catch {
      this.fail("damaged");
      return undefined;
    }
  }

  /** False if it does not fit, or would displace most of the others. */
  #makeRoom({ bytes }: Draft): boolean {
    const { limitBytes } = this.#file;
    const isOver = (): boolean => this.#pages.bytes + bytes > limitBytes;
    while (isOver() && 3 * bytes <= limitBytes && this.#thin());
    return !isOver();
  }

  /** Drops the checkpoint that leaves the smallest gap for its age, so that gaps grow with the square root of age. */
  #thin(): boolean {
    let best: { readonly branch: Branch; readonly gone: StoredCheckpoint; readonly cost: number } | undefined;
    for (const branch of this.#branches) {
      const { fork, frontier } = branch;
      const stored = branch.stored.filter((one) => this.#stored.has(one));
      for (const [at, gone] of stored.entries()) {
        // The newest one leaves a gap that is still growing.
        const gap = (stored[at + 1]?.steps ?? Number.MAX_SAFE_INTEGER) - (stored[at - 1] ?? fork).steps;
        const cost = gap / Math.sqrt(MINUTE_US + frontier.nowUs - gone.nowUs);
        if (best === undefined || cost < best.cost) best = { branch, gone, cost };
      }
    }
    if (best === undefined) return false;
    const { branch, gone } = best;
    branch.stored.splice(branch.stored.indexOf(gone), 1);
    const { pages, kept } = this.#stored.get(gone) as StoredCapture;
    this.#stored.delete(gone);
    this.#pages.release(pages);
    this.#keptValues -= kept.length;
    this.#thinned++;
    return true;
  }
}

function isSettled({ fork }: Branch, nowUs: number): boolean {
  return nowUs - fork.nowUs >= DENSE.untilUs;
}
