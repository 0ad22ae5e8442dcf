/** Takes files that are dropped anywhere on the page. */

import { useEffect } from "react";
import { createStore } from "zustand/vanilla";
import { withCode } from "../loading/retry.ts";
import { uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { isLocked } from "../state/ui-store.ts";
import { useSession } from "./session-context.tsx";

/** Holds tables and models until the data dialog has loaded and takes them. */
export const droppedFiles = createStore<{ readonly files: readonly File[] }>(() => ({ files: [] }));

export function onFileDrag(session: Session, event: DragEvent): void {
  if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
  // Or the browser would leave the run to show the file.
  event.preventDefault();
  const files = [...event.dataTransfer.files];
  if (event.type !== "drop" || files.length === 0 || isLocked(uiStore, "tools")) return;
  // The items can be read only during the event.
  const dropped = [...event.dataTransfer.items].flatMap(
    (item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? [],
  );
  void withCode(
    "The file reader",
    () => import("./take-files.ts"),
    async ({ takeFiles }) => droppedFiles.setState({ files: await takeFiles(session, dropped, files) }),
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
