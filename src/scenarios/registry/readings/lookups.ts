/** Reads the lookup metrics of a node's registry for observers. */

import type { Node } from "#beam/kernel/index.ts";
import { LOOKUP_FIGURES, LOOKUPS, type LookupFigures } from "../model/lookup-figures.ts";

/** Undefined while the node has no metrics table. */
export function readLookups(node: Node): LookupFigures | undefined {
  return node.tables.get(LOOKUP_FIGURES)?.rows.get(LOOKUPS) as LookupFigures | undefined;
}
