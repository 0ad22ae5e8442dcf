/**
 * The set of operations linearized so far, with a short exact key: the completed prefix, a window of bits after it, and the
 * operations of unknown outcome. With the model's state it forms a configuration, and one that has failed need not be
 * explored again (Lowe's memoisation).
 *
 * Operations are numbered in order of their calls, so the window is about as wide as there are clients.
 */

export interface DoneSet {
  add(operation: number): void;
  remove(operation: number): void;
  has(operation: number): boolean;
  /** A key that is unique to the set. */
  name(): string;
}

const BITS = 30;

/** `isUnknown` has one flag per operation. */
export function createDoneSet(isUnknown: Uint8Array): DoneSet {
  const isDone = new Uint8Array(isUnknown.length);
  const unknownDone: number[] = [];
  const unknownSets = new Map<string, number>([["", 0]]);
  /** Cached id of the current set of unknown operations; undefined after a change. */
  let unknownSet: number | undefined = 0;
  /** No completed operation below it is missing. */
  let low = 0;
  let high = -1;
  const skip = (): void => {
    while (low < isDone.length && (isDone[low] === 1 || isUnknown[low] === 1)) low++;
  };
  skip();
  return {
    add(operation) {
      isDone[operation] = 1;
      if (isUnknown[operation] === 1) {
        unknownDone.push(operation);
        unknownSet = undefined;
      } else high = Math.max(high, operation);
      if (operation === low) skip();
    },
    remove(operation) {
      isDone[operation] = 0;
      if (isUnknown[operation] === 1) {
        unknownDone.splice(unknownDone.lastIndexOf(operation), 1);
        unknownSet = undefined;
      } else low = Math.min(low, operation);
      while (high >= 0 && (isDone[high] === 0 || isUnknown[high] === 1)) high--;
    },
    has: (operation) => isDone[operation] === 1,
    name() {
      let text = `${low}`;
      let word = 0;
      let bits = 0;
      for (let i = low; i <= high; i++) {
        if (isUnknown[i] === 1) continue;
        word = (word << 1) | (isDone[i] as number);
        if (++bits < BITS) continue;
        text += `.${word.toString(36)}`;
        word = 0;
        bits = 0;
      }
      if (bits > 0) text += `.${word.toString(36)}:${bits}`;
      unknownSet ??= numberOf(unknownDone, unknownSets);
      if (unknownSet > 0) text += `?${unknownSet}`;
      return text;
    },
  };
}

/** Interns a set as a number, because sets of unknown operations may be large. */
function numberOf(members: readonly number[], sets: Map<string, number>): number {
  const text = members
    .slice()
    .sort((a, b) => a - b)
    .join();
  const known = sets.get(text) ?? sets.size;
  sets.set(text, known);
  return known;
}
