/**
 * An indexed priority queue over 0 … n−1 with updatable priorities, used to find the node with the earliest event. Ties go
 * to the smaller index, so the result never depends on the order of updates.
 *
 * Implemented as a tournament tree (Knuth, TAOCP 5.2.3): an update replays one leaf-to-root path, branch-free.
 */

export class KeyHeap {
  /** The tree: index 1 is the root, 2k and 2k + 1 are the children of k, and the second half holds the leaves. */
  private readonly winners: Int32Array;
  private readonly priorities: Float64Array;

  constructor(size: number) {
    let width = 1;
    while (width < size) width *= 2;
    const winners = new Int32Array(2 * width);
    for (let at = 2 * width - 1; at > 0; at--)
      winners[at] = at < width ? (winners[2 * at] as number) : at - width;
    this.winners = winners;
    this.priorities = new Float64Array(width).fill(Number.POSITIVE_INFINITY);
  }

  /** Index with the smallest priority. The heap must not be empty. */
  top(): number {
    return this.winners[1] as number;
  }

  priority(key: number): number {
    return this.priorities[key] as number;
  }

  update(key: number, priority: number): void {
    if (this.priorities[key] === priority) return;
    this.priorities[key] = priority;
    this.replay(key);
  }

  private replay(key: number): void {
    const { winners, priorities } = this;
    for (let at = (priorities.length + key) >> 1; at > 0; at >>= 1) {
      const left = winners[at << 1] as number;
      const right = winners[(at << 1) | 1] as number;
      winners[at] =
        left ^ ((left ^ right) & -Number((priorities[right] as number) < (priorities[left] as number)));
    }
  }
}
