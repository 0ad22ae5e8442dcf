/** Says where work is kept, or why it is not, beside the work itself. */

import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { useUi } from "../state/hooks.ts";
import { openSavedWork } from "../state/saved/open-list.ts";
import { persistenceStore, readPersistence } from "../state/storage/persistence.ts";
import { Button } from "./widgets/button.tsx";
import "./saved-note.css";

/** `what` is a plural noun that begins a sentence. */
export function SavedNote({ what }: { readonly what: string }): ReactNode {
  const problem = useUi((state) => state.saveProblem);
  const isKept = useStore(persistenceStore).status === "granted";
  useEffect(() => void readPersistence(), []);
  return (
    <div className="saved-note">
      {problem === null ? (
        <p>
          {what} are saved only in this browser{isKept ? "" : ", which may delete them"}.
        </p>
      ) : (
        <p role="alert">{problem}</p>
      )}
      <Button onPress={openSavedWork}>Saved work</Button>
    </div>
  );
}
