/** Says where work is kept, or why it is not, beside the work itself. */

import type { ReactNode } from "react";
import { useUi } from "../state/hooks.ts";
import { Button } from "../widgets/button.tsx";
import { openSavedWork } from "./open-list.ts";
import { PersistenceText } from "./persistence-text.tsx";
import "./saved-note.css";

/** `what` is a plural noun that begins a sentence. */
export function SavedNote({ what }: { readonly what: string }): ReactNode {
  const problem = useUi((state) => state.saveProblem);
  return (
    <div className="saved-note">
      {problem === null ? (
        <p>
          {what} are saved in this browser and stay on this device. <PersistenceText />
        </p>
      ) : (
        <p role="alert">{problem}</p>
      )}
      <Button onPress={openSavedWork}>Saved work</Button>
    </div>
  );
}
