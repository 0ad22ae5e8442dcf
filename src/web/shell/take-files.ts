/** Sends dropped files where they belong: code to the editor, a table to the data dialog of the open scenario or of the platform. */

import { lensesOf } from "../pages/index.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { addNotice, setLens } from "../state/ui-store.ts";
import { withEditor } from "./open-editor.ts";

export type Dropped = FileSystemEntry | File;

const CODE = /\.(exs?|erl|m?[tj]s|py)$/i;

/** Returns the table, if that is what was dropped and its page is open now. */
export async function takeFiles(
  session: Session,
  dropped: readonly Dropped[],
  first: File,
): Promise<File | null> {
  if (dropped.some((one) => CODE.test(one.name) || ("isDirectory" in one && one.isDirectory))) {
    await withEditor((editor) => editor.openDropped(dropped));
    return null;
  }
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
