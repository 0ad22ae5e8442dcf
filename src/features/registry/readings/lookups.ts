/** What the callers of a node's registry have noted, as observers see it. */

import type { Node } from "../../../engine/kernel/index.ts";
import { LOOKUP_FIGURES, LOOKUPS, type LookupFigures } from "../model/lookup-figures.ts";

/** Undefined while nobody keeps notes there. */
export function readLookups(node: Node): LookupFigures | undefined {
  return node.tables.get(LOOKUP_FIGURES)?.rows.get(LOOKUPS) as LookupFigures | undefined;
}
