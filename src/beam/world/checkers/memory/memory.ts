/**
 * Checker memory: the state that a checker keeps between events, in containers that can be captured and restored.
 *
 * Checkers must follow a run through time travel and branching with no trace of the abandoned timeline. They therefore keep
 * state in a `Cell` (one value), an `AppendList` or `AppendMap` (data that only grows) or a `SmallMap` (a bounded set of
 * frequently updated keys).
 *
 * Invariants
 * - A capture is immutable. It can be restored any number of times, in any order, also into the same container of another
 *   world.
 * - `capture` costs the same however large a container has grown; captures share structure.
 * - Stored values are immutable and shared.
 */

/** A snapshot of a container. Only the same kind of container can restore it. */
export type Captured = unknown;

export interface Memory {
  capture(): Captured;
  restore(captured: Captured): void;
}

/** One value that is replaced as a whole. */
export class Cell<T> implements Memory {
  value: T;

  constructor(value: T) {
    this.value = value;
  }

  capture(): Captured {
    return this.value;
  }

  restore(captured: Captured): void {
    this.value = captured as T;
  }
}

export function captureAll(pieces: readonly Memory[]): readonly Captured[] {
  return pieces.map((piece) => piece.capture());
}

/** Restores the result of `captureAll`, given the same containers in the same order. */
export function restoreAll(pieces: readonly Memory[], captured: readonly Captured[]): void {
  for (const [i, piece] of pieces.entries()) piece.restore(captured[i]);
}
