/**
 * The checkpoints of one branch in time order, and their eviction policy.
 *
 * Invariants
 * - The first is never evicted, since everything can be replayed from it.
 * - The one whose removal leaves the smallest gap goes first, so seeking back costs about the same everywhere.
 */

import { type Checkpoint, isBefore, type Moment, type Weigh } from "./checkpoint.ts";

export class Checkpoints {
  #line: Checkpoint[] = [];
  #bytes = 0;

  get count(): number {
    return this.#line.length;
  }

  get bytes(): number {
    return this.#bytes;
  }

  last(): Checkpoint | undefined {
    return this.#line.at(-1);
  }

  /** The mean work between two neighbours. */
  meanGap(): number {
    const spanned = (this.#line.at(-1)?.work ?? 0) - (this.#line[0]?.work ?? 0);
    return spanned / Math.max(1, this.#line.length - 1);
  }

  /** Inserts a checkpoint in time order, keeping only one per moment. */
  add(checkpoint: Checkpoint): void {
    const at = this.#line.findLastIndex((other) => !isBefore(checkpoint, other)) + 1;
    const before = this.#line[at - 1];
    if (before !== undefined && !isBefore(before, checkpoint)) return;
    this.#line.splice(at, 0, checkpoint);
    this.#bytes += checkpoint.bytes;
  }

  /** The latest checkpoint that satisfies `isEarlyEnough`, which must hold for a prefix of the list. */
  latest(isEarlyEnough: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    return this.#line.findLast(isEarlyEnough);
  }

  earliest(isLateEnough: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    return this.#line.find(isLateEnough);
  }

  /** The one before `checkpoint`. */
  previous(checkpoint: Moment): Checkpoint | undefined {
    return this.#line.findLast((other) => isBefore(other, checkpoint));
  }

  /** The first one after `moment`. */
  next(moment: Moment): Checkpoint | undefined {
    return this.#line.find((other) => isBefore(moment, other));
  }

  /** The best of the oldest `count` candidates for eviction: its index and the gap it would leave. Undefined when there is none. */
  cheapest(count = Number.POSITIVE_INFINITY): { readonly at: number; readonly gap: number } | undefined {
    let best: { readonly at: number; readonly gap: number } | undefined;
    for (let at = 1; at < this.#line.length - 1 && at <= count; at++) {
      const gap = replayCost(this.#line[at - 1] as Checkpoint, this.#line[at + 1] as Checkpoint);
      if (best === undefined || gap < best.gap) best = { at, gap };
    }
    return best;
  }

  giveUp(at: number, weigh: Weigh): void {
    const [before, gone, after] = this.#line.slice(at - 1, at + 2) as [Checkpoint, Checkpoint, Checkpoint];
    const reweighed = weigh(after, before, mergedStateBytes(before, gone, after));
    this.#line.splice(at, 2, reweighed);
    this.#bytes += reweighed.bytes - after.bytes - gone.bytes;
  }
}

/**
 * Only for comparing gaps. Measured work includes JIT warm-up and garbage collection, which a replay does not repeat, and
 * steps differ in cost, so this is the geometric mean of both.
 */
function replayCost(from: Checkpoint, to: Checkpoint): number {
  // A checkpoint taken during a slower replay can have more work than its successor.
  return Math.sqrt(Math.max(0, to.work - from.work) * (to.steps - from.steps));
}

/** Most state that changed in one gap changes again in the next, so a checkpoint grows only this much when its gap doubles. */
const GROWTH_PER_DOUBLING = 0.125;

/** Estimates the size of `after` once the checkpoint between it and `before` is gone. */
function mergedStateBytes(before: Checkpoint, gone: Checkpoint, after: Checkpoint): number {
  const gaps = [gone.steps - before.steps, after.steps - gone.steps];
  const widening = Math.min(...gaps) / Math.max(1, ...gaps);
  return Math.max(gone.stateBytes, after.stateBytes) * (1 + GROWTH_PER_DOUBLING * widening);
}
