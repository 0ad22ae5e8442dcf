/** Reads each team's trials from its notebook's state, without a message. */

import type { Node } from "../../../../engine/kernel/index.ts";
import { type Notebook, notebookName, readNotebook, STRATEGIES } from "../model/index.ts";

export interface SearchReading extends Notebook {
  /** Process that keeps the notebook. */
  readonly pid: string;
}

/** One for each team, in the order of the strategies. */
export function readSearches(nodes: readonly Node[]): readonly SearchReading[] {
  return STRATEGIES.flatMap((strategy) =>
    nodes.flatMap((node) => {
      const pid = node.up ? node.names.get(notebookName(strategy)) : undefined;
      const process = pid === undefined ? undefined : node.find(pid);
      const notebook = process === undefined ? undefined : readNotebook(process);
      return notebook === undefined || pid === undefined ? [] : [{ ...notebook, pid: pid.toString() }];
    }),
  );
}
