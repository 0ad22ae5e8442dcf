/** Opens a draft from outside the editor, whose code is fetched on first use, and keeps the editor with its run. */

import { runStore, uiStore } from "../../state/hooks.ts";
import { withCode } from "../../state/retry.ts";
import { recall, remember } from "../../state/saved/tab.ts";
import { isLocked } from "../../state/ui-store.ts";
import type * as OpenFiles from "../editor/open-files.ts";

export async function withEditor(use: (editor: typeof OpenFiles) => unknown): Promise<void> {
  if (isLocked(uiStore, "tools")) return;
  await withCode("The editor", () => import("../editor/open-files.ts"), use);
}

/** The editor closes with the run that it stood beside, and opens again when a reload or Back returns to that run's code. */
export function keepEditorWithRun(): void {
  const noteEditor = (): void => {
    const [{ code }, { editorOpen }] = [runStore.getState(), uiStore.getState()];
    if (code !== undefined) remember(`editor.${code}`, editorOpen ? "open" : undefined);
  };
  /** The code that the editor last offered for approval, which it goes on showing. */
  let offered: string | undefined;
  uiStore.subscribe(({ codeOffer, editorOpen }, before) => {
    if (codeOffer !== null) offered = codeOffer.reference;
    else if (editorOpen !== before.editorOpen) noteEditor();
  });
  runStore.subscribe(({ opened, code }, before) => {
    const { codeOffer, openedLink } = uiStore.getState();
    const isSame = code === before.code && opened?.scenario === before.opened?.scenario;
    if (isSame || codeOffer !== null) return;
    const isFromEditor = openedLink === undefined || code === offered;
    offered = undefined;
    if (code !== undefined && isFromEditor) noteEditor();
    else if (code !== undefined && recall(`editor.${code}`) !== undefined)
      void withEditor((editor) => editor.showCodeOfRun(code));
    else if (before.opened !== undefined) uiStore.setState({ editorOpen: false });
  });
}
