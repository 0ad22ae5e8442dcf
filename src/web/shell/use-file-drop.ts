/** Takes files that are dropped anywhere on the page. */
import { useEffect } from "react";
import { createStore } from "zustand/vanilla";
import { uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { isLocked } from "../state/ui-store.ts";
import { useSession } from "./session-context.tsx";

/** Holds a table until the data dialog has loaded and takes it. */
export const droppedFile = createStore<{ readonly file: File | null }>(() => ({ file: null }));

export function onFileDrag(session: Session, event: DragEvent): void {
  if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
  // Or the browser would leave the run to show the file.
  event.preventDefault();
  const [first] = event.dataTransfer.files;
  if (event.type !== "drop" || first === undefined || isLocked(uiStore, "tools")) return;
  // The items can be read only during the event.
  const dropped = [...event.dataTransfer.items].flatMap(
    (item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? [],
  );
  void import("./take-files.ts").then(async ({ takeFiles }) =>
    droppedFile.setState({ file: await takeFiles(session, dropped, first) }),
  );
}

export function useFileDrop(): void {
  const session = useSession();
  useEffect(() => {
    const onDrag = (event: DragEvent): void => onFileDrag(session, event);
    const types = ["dragover", "drop"] as const;
    for (const type of types) window.addEventListener(type, onDrag);
    return () => {
      for (const type of types) window.removeEventListener(type, onDrag);
    };
  }, [session]);
}
