/** Indexing that fails loudly, for indices that are valid by construction. */

import { mistake } from "#beam/base/index.ts";

/** A negative index counts from the end. */
export function itemAt<T>(items: readonly T[], index: number): T {
  return items.at(index) ?? mistake(`there is no item ${index} among ${items.length}`);
}
