/** Reads each team's trials from its notebook's state, without a message. */

import type { Node } from "#beam/kernel/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import { type Notebook, notebookName, readNotebook, STRATEGIES } from "../model/index.ts";

/** One for each team, in the order of the strategies. */
export function readSearches(nodes: readonly Node[]): readonly Notebook[] {
  return STRATEGIES.flatMap((strategy) =>
    nodes.flatMap((node) => {
      const process = processAt(node, notebookName(strategy));
      return (process && readNotebook(process)) ?? [];
    }),
  );
}
