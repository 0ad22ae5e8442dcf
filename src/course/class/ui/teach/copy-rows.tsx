/** The button that copies a class's answers for a spreadsheet. Where the clipboard is blocked, it downloads them. */

import { tabSeparated } from "#beam/base/index.ts";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";

export function CopyRows({ rows }: { readonly rows: readonly (readonly string[])[] }) {
  const copy = async (): Promise<void> => {
    const text = tabSeparated(rows);
    try {
      await navigator.clipboard.writeText(text);
      addNotice(uiStore, "info", "Copied. Paste it into a spreadsheet.");
    } catch {
      saveFile("class-answers.tsv", new Blob([text], { type: "text/tab-separated-values" }));
      addNotice(uiStore, "info", "The browser blocked clipboard access, so the answers were downloaded.");
    }
  };
  return <Button onPress={() => void copy()}>Copy for a spreadsheet</Button>;
}
