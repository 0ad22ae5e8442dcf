/** Shows the code editor, which is fetched when it is first opened. */
import { lazy, type ReactNode, Suspense } from "react";
import { uiStore, useUi } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";

function load(): Promise<{ default: () => ReactNode }> {
  return import("../editor/editor-panel.tsx").then(
    ({ EditorPanel: Panel }) => ({ default: Panel }),
    () => {
      // The editor is not precached, so this is expected offline. The next attempt fetches it again.
      uiStore.setState({ editorOpen: false });
      addNotice(uiStore, "problem", "The editor needs the network on first use. Reload when you are online.");
      EditorPanel = lazy(load);
      return { default: () => null };
    },
  );
}

let EditorPanel = lazy(load);

export function toggleEditor(): void {
  const { editorOpen, codeOffer } = uiStore.getState();
  codeOffer?.decide(false);
  uiStore.setState({ editorOpen: !editorOpen });
}

export function EditorSlot(): ReactNode {
  return useUi((state) => state.editorOpen) ? (
    <Suspense fallback={null}>
      <EditorPanel />
    </Suspense>
  ) : null;
}
