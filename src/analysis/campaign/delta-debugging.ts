/**
 * Delta debugging: leaves out pieces of a failing list, large ones first and single items last, while it still fails.
 *
 * Invariant: the order of the tries decides which short list is found, and reports show that list, so neither order may change.
 */

export interface ShrinkOptions<T> {
  /**
   * `forward` begins with the first half, and starts again from the front after each removal.
   * `backward` begins with the whole list, and passes once from its end for each size, so it needs fewer tries.
   */
  readonly order: "forward" | "backward";
  readonly triesMax: number;
  readonly stillFails: (fewer: readonly T[]) => boolean;
}

/** Yields after each try. Returns the shortest failing list, which is `failing` itself if nothing could be left out. */
export function* shrinkList<T>(
  failing: readonly T[],
  { order, triesMax, stillFails }: ShrinkOptions<T>,
): Generator<undefined, readonly T[]> {
  const isForward = order === "forward";
  let items = failing;
  let tries = 0;
  let size = isForward ? Math.ceil(items.length / 2) : items.length;
  for (; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let kept = 0; kept < items.length && tries < triesMax; tries++) {
      const count = Math.min(size, items.length - kept);
      const fewer = items.toSpliced(isForward ? kept : items.length - kept - count, count);
      if (stillFails(fewer)) [items, kept] = [fewer, isForward ? 0 : kept];
      else kept += size;
      yield;
    }
  }
  return items;
}
