/** Takes files that are dropped anywhere on the page. */

import { createStore } from "zustand/vanilla";
import { withCode } from "../loading/retry.ts";
import { uiStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { isLocked } from "../state/ui-store.ts";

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

/** It is called before the page renders, so that a drop during the start is not lost. */
export function listenForDrops(session: Session): void {
  for (const type of ["dragover", "drop"] as const)
    window.addEventListener(type, (event) => onFileDrag(session, event));
}
