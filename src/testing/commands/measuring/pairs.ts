/**
 * Paired measurements. Two sides are measured right after each other, so that a slow period of the machine affects both, and
 * they are compared by the median of the pairs' ratios.
 */

export type Pair<T> = readonly [first: T, second: T];

type Measure<T> = (pairIndex: number) => T | Promise<T>;

/** In every other pair the second side runs first, because the later one finds warm caches. The result keeps the given order. */
async function measurePair<T>(index: number, first: Measure<T>, second: Measure<T>): Promise<Pair<T>> {
  if (index % 2 === 0) return [await first(index), await second(index)];
  const ofSecond = await second(index);
  return [await first(index), ofSecond];
}

export async function measurePairs<T>(
  count: number,
  first: Measure<T>,
  second: Measure<T>,
): Promise<Pair<T>[]> {
  const pairs: Pair<T>[] = [];
  while (pairs.length < count) pairs.push(await measurePair(pairs.length, first, second));
  return pairs;
}

interface Undisturbed<T> {
  readonly kept: readonly T[];
  /** How many were left out. */
  readonly disturbed: number;
  /** False when all were disturbed, in which case all are kept. */
  readonly isCalm: boolean;
}

/** Leaves out the pairs during which other programs used the machine. */
export function undisturbed<T>(pairs: readonly T[], isCalm: (pair: T) => boolean): Undisturbed<T> {
  const calm = pairs.filter(isCalm);
  const kept = calm.length === 0 ? pairs : calm;
  return { kept, disturbed: pairs.length - kept.length, isCalm: calm.length > 0 };
}

/** The wall time of some work. */
export async function timeMs(work: () => unknown): Promise<number> {
  const startedMs = performance.now();
  await work();
  return performance.now() - startedMs;
}
