/** Downloads a draft. A project's git-ignored files are left out unless the user asks for them. */

import { leaveOutIgnoredFiles } from "#beam/world/private-files.ts";
import { describeLeftOutFiles } from "#worker/attachments/left-out-files.ts";
import type { UserCode } from "#worker/user-code.ts";
import { saveFile } from "../../parts/save-file.ts";
import { uiStore } from "../../state/hooks.ts";
import { noteDeliberateSave } from "../../state/storage/persistence.ts";
import { addNotice } from "../../state/ui-store.ts";

export function downloadCode({ fileName, text }: UserCode): void {
  const save = (content: string): void => saveFile(fileName, new Blob([content], { type: "text/plain" }));
  const shared = leaveOutIgnoredFiles(text);
  noteDeliberateSave();
  save(shared);
  if (shared !== text)
    addNotice(uiStore, "info", `${fileName} was saved without ${describeLeftOutFiles(shared)}.`, {
      label: "Download all",
      press: () => save(text),
    });
}
