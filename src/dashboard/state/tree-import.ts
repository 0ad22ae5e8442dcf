/** Hands Elixir code to the page that imports its supervision tree. */

import { createStore } from "zustand/vanilla";
import { bindToRun } from "./bound-session.ts";
import { runStore, uiStore } from "./hooks.ts";
import type { Item } from "./project-files.ts";
import type { Session } from "./session.ts";
import { isLocked, setPage } from "./ui-store.ts";

export const TREE_PAGE = "tree-editor";
const TREE_SCENARIO = "own-tree";

/** Holds the files until that page has loaded and takes them. */
export const treeFiles = createStore<{ readonly items: readonly Item[] | null }>(() => ({ items: null }));

export async function importTree(session: Session, items: readonly Item[]): Promise<void> {
  const bound = bindToRun(session);
  if (isLocked(uiStore, "scenario")) return;
  if (runStore.getState().assigns.run?.scenario !== TREE_SCENARIO)
    await bound.openRun({ scenario: TREE_SCENARIO, parameters: {} });
  if (!bound.isCurrent()) return;
  uiStore.setState({ playground: null });
  setPage(uiStore, TREE_PAGE);
  treeFiles.setState({ items });
}
