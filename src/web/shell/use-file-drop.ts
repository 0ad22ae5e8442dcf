/** A table that is dropped anywhere on the page goes to the data dialog of the open scenario, or else of the platform. */
import { useEffect } from "react";
import { createStore } from "zustand/vanilla";
import { lensesOf } from "../pages/index.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { addNotice, isLocked, setLens } from "../state/ui-store.ts";
import { useSession } from "./session-context.tsx";

/** Holds the file until that dialog has loaded and takes it. */
export const droppedFile = createStore<{ readonly file: File | null }>(() => ({ file: null }));

export function useFileDrop(): void {
  const session = useSession();
  useEffect(() => {
    const onDrag = (event: DragEvent): void => {
      if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
      // Or the browser would leave the run to show the file.
      event.preventDefault();
      const [file] = event.dataTransfer.files;
      if (event.type === "drop" && file !== undefined && !isLocked(uiStore, "tools"))
        void take(session, file);
    };
    const types = ["dragover", "drop"] as const;
    for (const type of types) window.addEventListener(type, onDrag);
    return () => {
      for (const type of types) window.removeEventListener(type, onDrag);
    };
  }, [session]);
}

async function take(session: Session, file: File): Promise<void> {
  if (!/\.(csv|tsv|tab|txt|data?)$/i.test(file.name))
    return addNotice(
      uiStore,
      "problem",
      `${file.name} is not a CSV file. Save the table as CSV and drop that.`,
    );
  droppedFile.setState({ file });
  // Without the scenario's preset, whose hyperparameters are chosen for the digits.
  if (!lensesOf(runStore.getState().assigns.run).includes("data"))
    await session.openRun({ scenario: "platform", parameters: {} });
  setLens(uiStore, "data");
}
