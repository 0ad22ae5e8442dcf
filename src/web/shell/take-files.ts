/** Sends dropped files where they belong: code to the editor or to the tree import, and a table to the data dialog. */

import { lensesOf } from "../pages/index.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { itemOfEntry } from "../state/project-files.ts";
import type { Session } from "../state/session.ts";
import { importTree, TREE_PAGE } from "../state/tree-import.ts";
import { addNotice, setLens } from "../state/ui-store.ts";
import { withEditor } from "./open-editor.ts";

export type Dropped = FileSystemEntry | File;

const CODE = /\.(exs?|erl|m?[tj]s|py)$/i;

const TREE = /\.(exs?|erl|json)$/i;

/** Returns false unless it is code, a folder or a tree. */
function takeCode(session: Session, dropped: readonly Dropped[]): boolean {
  const has = (names: RegExp): boolean =>
    dropped.some((one) => names.test(one.name) || ("isDirectory" in one && one.isDirectory));
  const items = dropped.map(itemOfEntry);
  const edit = (): void => void withEditor((editor) => editor.openItems(items));
  const { lens, editorOpen } = uiStore.getState();
  if (lens !== TREE_PAGE || editorOpen || !has(TREE)) {
    if (has(CODE)) edit();
    return has(CODE);
  }
  void importTree(session, items);
  if (has(CODE))
    addNotice(
      uiStore,
      "info",
      "This page imports only the supervision tree. The editor runs the code itself.",
      {
        label: "Open in the editor",
        press: edit,
      },
    );
  return true;
}

/** Returns the table, if that is what was dropped and its page is open now. */
export async function takeFiles(
  session: Session,
  dropped: readonly Dropped[],
  first: File,
): Promise<File | null> {
  if (takeCode(session, dropped)) return null;
  if (!/\.(csv|tsv|tab|txt|data?)$/i.test(first.name)) {
    const advice = "Drop a table as CSV, or Elixir, TypeScript or Python code.";
    addNotice(uiStore, "problem", `${first.name} is not a CSV file. ${advice}`);
    return null;
  }
  // Without the scenario's preset, whose hyperparameters are chosen for the digits.
  if (!lensesOf(runStore.getState().assigns.run).includes("data"))
    await session.openRun({ scenario: "platform", parameters: {} });
  setLens(uiStore, "data");
  return first;
}
