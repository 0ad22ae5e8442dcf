/**
 * A node's tables by name. A process typically alternates between two or three tables, and the name lookup would cost more
 * than the row lookup, so the last three are cached.
 *
 * Invariant: a cached table still belongs to the node.
 */

import type { Table } from "./table.ts";

export class Tables {
  private readonly byName = new Map<string, Table>();
  private first: Table | undefined = undefined;
  private second: Table | undefined = undefined;
  private third: Table | undefined = undefined;

  constructor(tables: readonly Table[] = []) {
    for (const table of tables) this.add(table);
  }

  get(name: string): Table | undefined {
    const { first } = this;
    return first !== undefined && first.name === name ? first : this.search(name);
  }

  has(name: string): boolean {
    return this.get(name) !== undefined;
  }

  /** Its name must be free. */
  add(table: Table): void {
    this.byName.set(table.name, table);
  }

  /** Oldest first. */
  values(): Iterable<Table> {
    return this.byName.values();
  }

  delete(names: readonly string[]): void {
    for (const name of names) this.byName.delete(name);
    this.first = this.second = this.third = undefined;
  }

  private search(name: string): Table | undefined {
    const { first, second, third } = this;
    if (second !== undefined && second.name === name) return second;
    if (third !== undefined && third.name === name) return third;
    this.third = second;
    this.second = first;
    this.first = this.byName.get(name);
    return this.first;
  }
}
