/**
 * Decides when to take a checkpoint, and keeps those in memory within a budget. With a `CheckpointCache`, most go to disk,
 * and memory holds only the latest of those in between.
 *
 * Checkpoints are spaced by work, not by virtual time: seeking back costs the work since the previous checkpoint, and a
 * second of virtual time may hold ten events or a hundred thousand.
 *
 * Invariants
 * - All checkpoints in memory together stay within the budget; evictions are counted, never silent.
 * - Taking checkpoints costs at most a twentieth of the work of the run, and measuring their size a sixtieth. Measuring
 *   can cost several times as much as taking; between measurements, sizes are extrapolated.
 */

import { snapshotBytes } from "#beam/kernel/index.ts";
import type { Run } from "../run/run.ts";
import type { RunCapture } from "../run/run-capture.ts";
import type { Branch } from "./branch.ts";
import { type Checkpoint, isBefore, markPlace, momentOf, type Place, type Weigh } from "./checkpoint.ts";
import type { CheckpointCache, DiskRecording } from "./checkpoint-cache.ts";
import { Near } from "./near.ts";
import { nearestInMemory } from "./past.ts";
import { TraceTrimmer } from "./trace-trimmer.ts";

export interface RecorderOptions {
  /** Work done so far, in any unit; only differences count. */
  readonly meter: () => number;
  /** Work between two checkpoints. */
  readonly interval: number;
  readonly budgetBytes: number;
  /** See `TraceTrimmer`. Not for a run whose payloads are compared with another's. */
  readonly trimsTrace?: boolean;
  /** While this holds, the budget is at most `UNATTENDED_BUDGET_BYTES`. */
  readonly isUnattended?: () => boolean;
}

export interface Recording {
  readonly checkpoints: number;
  readonly bytes: number;
  readonly budgetBytes: number;
  readonly thinned: number;
  readonly off: string | null;
  readonly disk?: DiskRecording;
}

/**
 * Processes above which there are no checkpoints, since one would cause a noticeable pause and fill the budget. Going
 * back then replays from the start, and single steps back are refused.
 *
 * @limit Size of a world
 */
const PROCESSES_MAX = 50_000;
const COST_SHARE = 20;
const WEIGH_COST_SHARE = 60;
/** During replay, temporary checkpoints are taken more densely and may cost an eighth of the work. */
const NEAR_SHARE = 0.1;
const NEAR_COST_SHARE = 8;
/** The cost estimate is the minimum of this many, so that one garbage collection does not delay the next checkpoint. */
const COSTS_KEPT = 4;
/** During replay, regular checkpoints are added only while less than this share of the budget is used. */
const ROOM_SHARE = 0.75;

/**
 * Checkpoints in memory, above which they are thinned. Without the disk, `platform` keeps twice as much.
 * @limit Checkpoints
 */
export const BUDGET_BYTES = 64 * 1024 * 1024;
/**
 * The same in a tab that has had no command for five minutes.
 * @limit Checkpoints
 */
const UNATTENDED_BUDGET_BYTES = 24 * 1024 * 1024;
/** Intervals between two checkpoints of an unattended run, and the most for any run. */
const SPACING_MAX = 25;
/** The same while a run is being opened. More would shorten that wait a little, and lengthen each seek back afterwards. */
const OPENING_SPACING = 10;
/** At the budget, new checkpoints are at most this much denser than old ones, so that the latest moments stay quick to reach. */
const RECENT_DENSITY = 4;

/** Beside a sufficient cache: the share of the budget that memory may use, and the intervals between its checkpoints. */
const BESIDE_CACHE = { budgetShare: 1 / 8, spacing: 8 };

export function budgetOf({ world }: Run): number {
  return world.scenario.checkpointBudgetBytes ?? BUDGET_BYTES;
}

// Estimates the memory that a capture keeps alive beyond what the capture before it does. The checkpoint budget bounds a
// tab's memory only if this covers everything, including what the run itself has long dropped: models in trace records,
// old domain events, samples and checker memory.

/** The capture's own objects and lists. */
const FIXED_BYTES = 4_096;
const WORD_BYTES = 8;
const OBJECT_BYTES = 32;
const MAP_ENTRY_BYTES = 40;
const TYPED_ARRAY_BYTES = 100;
/** An average: walking thousands of events would cost more than taking the checkpoint. */
const EVENT_BYTES = 160;

/** Samples and domain events. Evicting a checkpoint seldom frees them, because the next one holds them too. */
export function historyBytes({ domain, samples }: RunCapture, previous: RunCapture | undefined): number {
  const events = domain.chunks.reduce((sum, chunk) => sum + chunk.length, domain.tail.length);
  const newEvents = Math.min(events, domain.count - (previous?.domain.count ?? 0));
  const newSamples =
    samples.length - 1 - samples.findLastIndex(({ atUs }) => atUs <= (previous?.world.nowUs ?? -1));
  const newest = samples.at(-1);
  // Scrapes share their list of metrics.
  const sampleBytes = reachableBytes([newest], new Set([newest?.scrape?.metrics ?? []]));
  const listed = domain.chunks.length + domain.tail.length + samples.length;
  return EVENT_BYTES * newEvents + sampleBytes * newSamples + WORD_BYTES * listed;
}

/** Everything but the history. */
function captureBytes(capture: RunCapture, previous: RunCapture | undefined): number {
  const { world } = capture;
  let bytes = FIXED_BYTES;
  // Messages carry models by reference, so nodes and trace records share them.
  const seen = new Set<object>();
  for (const [i, node] of world.nodes.entries()) bytes += snapshotBytes(node, previous?.world.nodes[i], seen);

  if (capture.inputEffects !== previous?.inputEffects) bytes += WORD_BYTES * capture.inputEffects.length;

  // A trace record often holds the present state of a process, which the snapshot has counted.
  for (const node of world.nodes) for (const process of node.slots) markFields(process?.state, seen);
  if (previous !== undefined) reachableBytes(observersOf(previous), seen);
  return bytes + reachableBytes([capture.traces, capture.flights, observersOf(capture)], seen);
}

function observersOf({ scoreboard, checks, owners, crashes, world }: RunCapture): object {
  return [scoreboard, checks, owners, crashes, world.nodes.map(({ observations }) => observations)];
}

function markFields(value: unknown, seen: Set<object>): void {
  if (!isObject(value) || ArrayBuffer.isView(value)) return;
  for (const field of [value, ...Object.values(value)]) if (isObject(field)) seen.add(field);
}

/** Bytes of the objects that can be reached from `root` and are not in `seen`; adds them to it. */
export function reachableBytes(root: object, seen: Set<object>): number {
  let bytes = 0;
  const pending = [root];
  const visit = (value: unknown): void => {
    if (!isObject(value) || seen.has(value)) return;
    seen.add(value);
    pending.push(value);
  };
  for (let value = pending.pop(); value !== undefined; value = pending.pop()) {
    if (ArrayBuffer.isView(value)) bytes += TYPED_ARRAY_BYTES + value.byteLength;
    else if (value instanceof Map || value instanceof Set) {
      bytes += OBJECT_BYTES + MAP_ENTRY_BYTES * value.size;
      for (const item of value.values()) visit(item);
    } else {
      const fields: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
      bytes += OBJECT_BYTES + WORD_BYTES * fields.length;
      for (const field of fields) visit(field);
    }
  }
  return bytes;
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

export class Recorder {
  cache: CheckpointCache | undefined = undefined;
  readonly #run: Run;
  readonly #options: RecorderOptions;
  readonly #branches: readonly Branch[];
  readonly #near = new Near();
  readonly #trimmer: TraceTrimmer | undefined;
  #thinned = 0;
  #off: string | null = null;
  /** The meter reading at the last restore, and the work of the restored checkpoint. */
  #since: number;
  #workThen = 0;
  /** What the last checkpoints have cost, the newest first. */
  #costs: readonly number[] = [];
  /** Reading of the meter from which the next measurement of a size is affordable. */
  #weighFrom = Number.NEGATIVE_INFINITY;
  /** Size of the newest checkpoint when it was taken. */
  #newestBytes: number | undefined;

  /** `branches` is the timeline's own list, which changes as branches are added. */
  constructor(run: Run, branches: readonly Branch[], options: RecorderOptions) {
    this.#run = run;
    this.#branches = branches;
    this.#options = options;
    this.#trimmer = options.trimsTrace ? new TraceTrimmer(run.world) : undefined;
    this.#since = options.meter();
  }

  /** Must be called after the run is restored from a checkpoint. */
  resume(checkpoint: Checkpoint): void {
    this.#since = this.#options.meter();
    this.#workThen = checkpoint.work;
    this.#trimmer?.resume();
  }

  /** Must be called when the run is paused. */
  rest(): void {
    this.#trimmer?.trim();
  }

  /** Takes a checkpoint if enough has been done since the last one. */
  afterWork(branch: Branch, previous: Place | undefined, isOpening: boolean): void {
    const { interval } = this.#options;
    const gap = this.work() - (previous?.work ?? 0);
    if (gap < Math.max(interval, COST_SHARE * this.#cost())) return;
    if (isOpening && gap < OPENING_SPACING * interval) return;
    const now = momentOf(this.#run);
    const isKnown = isBefore(now, branch.frontier);
    if ((!isKnown && this.#store(branch)) || gap < this.#spacing(branch)) return;
    if (isKnown && this.#bytes() > ROOM_SHARE * this.#budgetBytes()) return;
    this.take(
      branch,
      nearestInMemory(branch, (one) => !isBefore(now, one)),
    );
  }

  /** Writes a checkpoint to the cache if one is due. Returns whether it did. */
  #store(branch: Branch): boolean {
    if (!this.cache?.isDue(branch, this.#run.world.nowUs) || this.#isTooLarge()) return false;
    return this.cache.add(branch, this.mark());
  }

  /** A checkpoint of the present moment, to be kept elsewhere. With `traceLengths`, so many records of each node are trimmed. */
  mark(traceLengths?: readonly number[]): Checkpoint {
    this.#trimmer?.trimTails(traceLengths);
    return markPlace(this.#run, this.work());
  }

  /** Takes a temporary checkpoint if enough work has been replayed since the last one. */
  afterReplay(branch: Branch, previous: Place | undefined): void {
    if (this.#off !== null) return;
    const gap = Math.max(this.#options.interval * NEAR_SHARE, NEAR_COST_SHARE * this.#cost());
    this.#near.leave(this.#run, branch, previous, { work: this.work(), gap });
  }

  /** The latest temporary checkpoint that satisfies the predicate. */
  nearest(branch: Branch, isEarlyEnough: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    return this.#near.latest(branch, isEarlyEnough);
  }

  /** Takes a checkpoint now, unless the world is too large. */
  take(branch: Branch, previous: Checkpoint | undefined): void {
    if (this.#isTooLarge()) return;
    this.#trimmer?.trimTails();
    const startedAt = this.#options.meter();
    const checkpoint = markPlace(this.#run, this.work());
    this.#costs = [this.#options.meter() - startedAt, ...this.#costs].slice(0, COSTS_KEPT);
    const weighed = this.#weigh(checkpoint, previous, this.#newestBytes);
    this.#newestBytes = previous === undefined ? undefined : weighed.stateBytes;
    branch.checkpoints.add(weighed);
    this.#keepWithinBudget();
  }

  readonly #weigh: Weigh = (checkpoint, previous, guessBytes) => {
    const { meter } = this.#options;
    const startedAt = meter();
    let stateBytes = guessBytes;
    if (stateBytes === undefined || startedAt >= this.#weighFrom) {
      stateBytes = captureBytes(checkpoint.capture, previous?.capture);
      this.#weighFrom = startedAt + WEIGH_COST_SHARE * (meter() - startedAt);
    }
    return {
      ...checkpoint,
      stateBytes,
      bytes: stateBytes + historyBytes(checkpoint.capture, previous?.capture),
    };
  };

  /**
   * At the budget, a checkpoint that is much closer to the last one than the others are would soon be evicted, and stay in
   * memory until the next full garbage collection.
   */
  #spacing({ checkpoints }: Branch): number {
    const { interval, isUnattended } = this.#options;
    if (isUnattended?.()) return SPACING_MAX * interval;
    if (this.cache?.isSufficient) return BESIDE_CACHE.spacing * interval;
    const hasRoom = this.#bytes() + 2 * (this.#newestBytes ?? 0) <= this.#budgetBytes();
    return hasRoom ? 0 : Math.min(checkpoints.meanGap() / RECENT_DENSITY, SPACING_MAX * interval);
  }

  #cost(): number {
    return this.#costs.length === 0 ? 0 : Math.min(...this.#costs);
  }

  /** From the start of the run to the present moment. */
  work(): number {
    return this.#workThen + this.#options.meter() - this.#since;
  }

  recording(): Recording {
    const checkpoints = this.#branches.reduce((sum, branch) => sum + branch.checkpoints.count, 0);
    const { budgetBytes } = this.#options;
    const inMemory = {
      checkpoints,
      bytes: this.#bytes(),
      budgetBytes,
      thinned: this.#thinned,
      off: this.#off,
    };
    return this.cache === undefined ? inMemory : { ...inMemory, disk: this.cache.recording() };
  }

  #isTooLarge(): boolean {
    let processes = 0;
    for (const node of this.#run.world.nodes) processes += node.processCount;
    this.#off =
      processes <= PROCESSES_MAX
        ? null
        : `Moments of more than ${PROCESSES_MAX} processes are not kept: going back runs again from the last one kept.`;
    return this.#off !== null;
  }

  #budgetBytes(): number {
    const { budgetBytes, isUnattended } = this.#options;
    const bytes = this.cache?.isSufficient ? BESIDE_CACHE.budgetShare * budgetBytes : budgetBytes;
    return isUnattended?.() ? Math.min(bytes, UNATTENDED_BUDGET_BYTES) : bytes;
  }

  #bytes(): number {
    return this.#branches.reduce((sum, branch) => sum + branch.checkpoints.bytes, 0);
  }

  #keepWithinBudget(): void {
    // The cache covers the older past, so the oldest go first, and nothing is thinned.
    const isCovered = this.cache?.isSufficient === true;
    while (this.#bytes() > this.#budgetBytes()) {
      const candidates = this.#branches.flatMap(({ checkpoints }) => {
        const cheapest = checkpoints.cheapest(isCovered ? 1 : undefined);
        return cheapest === undefined ? [] : [{ checkpoints, ...cheapest }];
      });
      const [first, ...others] = candidates;
      if (first === undefined) return;
      const { checkpoints, at } = others.reduce((best, one) => (one.gap < best.gap ? one : best), first);
      checkpoints.giveUp(at, this.#weigh);
      if (!isCovered) this.#thinned++;
    }
  }
}
