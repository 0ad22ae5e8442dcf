/** A list that only grows and can be captured: adding takes constant time, and a copy is made only after a change. */
export class AppendLog<T> {
  #items: T[] = [];
  #captured: readonly T[] | undefined;

  /** The live list; it changes with `add`. */
  get items(): readonly T[] {
    return this.#items;
  }

  add(item: T): void {
    this.#items.push(item);
    this.#captured = undefined;
  }

  capture(): readonly T[] {
    this.#captured ??= this.#items.slice();
    return this.#captured;
  }

  restore(captured: readonly T[]): void {
    this.#items = captured.slice();
    this.#captured = captured;
  }
}
