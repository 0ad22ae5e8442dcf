/** Opens a draft from outside the editor, whose code is fetched on first use. */

import type * as OpenFiles from "../tools/editor/open-files.ts";
import { withCode } from "./loading/retry.ts";
import { uiStore } from "./state/hooks.ts";
import { isLocked } from "./state/ui-store.ts";

export async function withEditor(use: (editor: typeof OpenFiles) => unknown): Promise<void> {
  if (isLocked(uiStore, "tools")) return;
  await withCode("The editor", () => import("../tools/editor/open-files.ts"), use);
}
