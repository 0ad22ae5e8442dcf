/** Shows the code editor, which is fetched when it is first opened. */

import type { ReactNode } from "react";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useUi } from "../state/hooks.ts";

const EditorPanel = lazyComponent(async () => (await import("../editor/editor-panel.tsx")).EditorPanel, {
  subject: "The editor",
  place: "floating",
  close: closeEditor,
});

function closeEditor(): void {
  uiStore.getState().codeOffer?.postpone();
  uiStore.setState({ editorOpen: false });
}

export function EditorSlot(): ReactNode {
  return useUi((state) => state.editorOpen) ? <EditorPanel /> : null;
}
