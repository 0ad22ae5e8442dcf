/** Opens a draft from outside the editor, whose code is fetched on first use. */

import type * as OpenFiles from "../editor/open-files.ts";
import { uiStore } from "../state/hooks.ts";
import { addNotice, isLocked } from "../state/ui-store.ts";

export async function withEditor(use: (editor: typeof OpenFiles) => unknown): Promise<void> {
  if (isLocked(uiStore, "tools")) return;
  const editor = await import("../editor/open-files.ts").catch(() => undefined);
  if (editor === undefined) addNotice(uiStore, "problem", "The editor needs the network on first use.");
  else await use(editor);
}

export function openElixirEditor(): void {
  void withEditor((editor) => editor.openElixir());
}
