/**
 * A FIFO queue in a ring buffer that doubles when full.
 *
 * Invariant: a dequeued slot is cleared, so the queue keeps nothing alive.
 */

export class Ring<T> {
  length = 0;
  /** The length is a power of two. */
  private slots: (T | undefined)[] = [undefined, undefined];
  private head = 0;

  push(value: T): void {
    if (this.length === this.slots.length) this.grow();
    const { slots } = this;
    slots[(this.head + this.length++) & (slots.length - 1)] = value;
  }

  /** Takes the oldest value; there must be one. */
  shift(): T {
    const { slots, head } = this;
    const value = slots[head] as T;
    slots[head] = undefined;
    this.head = (head + 1) & (slots.length - 1);
    this.length--;
    return value;
  }

  /** The value at `index`, counted from the oldest. It must exist. */
  at(index: number): T {
    return this.slots[(this.head + index) & (this.slots.length - 1)] as T;
  }

  clear(): void {
    while (this.length > 0) this.shift();
  }

  /** All values, oldest first. */
  toArray(): T[] {
    const { slots, head, length } = this;
    const toEnd = slots.slice(head, head + length);
    return toEnd.concat(slots.slice(0, length - toEnd.length)) as T[];
  }

  /** Replaces the content. */
  load(values: readonly T[]): void {
    this.clear();
    for (const value of values) this.push(value);
  }

  private grow(): void {
    const { slots, head, length } = this;
    // In two concatenated copies, the values are contiguous from the head on.
    this.slots = slots
      .concat(slots)
      .fill(undefined, 0, head)
      .fill(undefined, head + length);
  }
}
