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

  /** The one before `checkpoint`. */
  previous(checkpoint: Moment): Checkpoint | undefined {
    return this.#line.findLast((other) => isBefore(other, checkpoint));
  }

  /** The first one after `moment`. */
  next(moment: Moment): Checkpoint | undefined {
    return this.#line.find((other) => isBefore(moment, other));
  }

  /** The best candidate for eviction: its index and the gap in work it would leave. Undefined when none can be evicted. */
  cheapest(): { readonly at: number; readonly gap: number } | undefined {
    let best: { readonly at: number; readonly gap: number } | undefined;
    for (let at = 1; at < this.#line.length - 1; at++) {
      const gap = (this.#line[at + 1] as Checkpoint).work - (this.#line[at - 1] as Checkpoint).work;
      if (best === undefined || gap < best.gap) best = { at, gap };
    }
    return best;
  }

  giveUp(at: number, weigh: Weigh): void {
    const [gone] = this.#line.splice(at, 1);
    const after = this.#line[at];
    this.#bytes -= gone?.bytes ?? 0;
    if (after === undefined) return;
    // The sizes mostly overlap: most state that changed before the evicted checkpoint has changed again since.
    const sizes = [after.bytes, gone?.bytes ?? 0];
    const reweighed = weigh(after, this.#line[at - 1], Math.max(...sizes) + Math.min(...sizes) / 8);
    this.#bytes += reweighed.bytes - after.bytes;
    this.#line[at] = reweighed;
  }
}
