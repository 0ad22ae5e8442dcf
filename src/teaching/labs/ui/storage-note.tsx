/** Says what the browser's storage refused or could not read, and offers it as a file. */

import type { ReactNode } from "react";
import { useStore } from "zustand";
import { saveFile } from "../../../web/shell/save-file.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { discardUnreadable, keptStore } from "./storage.ts";

function download(name: string, content: unknown): void {
  saveFile(name, new Blob([JSON.stringify(content, null, 2)], { type: "application/json" }));
}

export function StorageNote(): ReactNode {
  const { unsaved, unreadable } = useStore(keptStore);
  const damaged = Object.keys(unreadable).length;
  return (
    <>
      {unsaved.length > 0 && (
        <p className="labs-warning" role="alert">
          The browser’s storage is full or switched off, so your latest work lasts only until you reload or
          close this tab. Download your code to keep it.
        </p>
      )}
      {damaged > 0 && (
        <p className="labs-warning" role="alert">
          <span>
            {damaged === 1 ? "One saved record is" : `${damaged} saved records are`} damaged or from a newer
            version, and could not be read. Nothing was deleted.
          </span>
          <Button onPress={() => download("unreadable-labs.json", unreadable)}>Download the records</Button>
          <Button onPress={discardUnreadable}>Discard</Button>
        </p>
      )}
    </>
  );
}
