/**
 * Takes files that are dropped anywhere on the page, and code for the platform that is pasted outside a text field.
 *
 * Invariant: a file that is dropped during the start waits for the first run, whose opening would close what the file has opened.
 */

import { createStore } from "zustand/vanilla";
import { failureOf } from "../../state/arrival.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { withCode } from "../../state/retry.ts";
import type { Session } from "../../state/session.ts";
import { isLocked } from "../../state/ui-store.ts";
import type { Dropped } from "./take-files.ts";

interface Drop {
  readonly files: readonly File[];
  readonly dropped: readonly Dropped[];
}

declare global {
  /** The drops that wait for the start to end. The script in index.html begins the list. */
  var earlyDrops: Drop[] | undefined;
}

/** Holds tables and models until the data dialog has loaded and takes them. */
export const droppedFiles = createStore<{ readonly files: readonly File[] }>(() => ({ files: [] }));

export function onFileDrag(session: Session, event: DragEvent): void {
  if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
  // Or the browser would leave the run to show the file.
  event.preventDefault();
  const files = [...event.dataTransfer.files];
  if (event.type !== "drop") return;
  // The items can be read only during the event.
  const dropped = [...event.dataTransfer.items].flatMap(
    (item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? [],
  );
  if (globalThis.earlyDrops === undefined) void take(session, { files, dropped });
  else globalThis.earlyDrops.push({ files, dropped });
}

async function take(session: Session, { files, dropped }: Drop): Promise<void> {
  if (files.length === 0 || isLocked(uiStore, "tools")) return;
  await withCode(
    "The file reader",
    () => import("./take-files.ts"),
    async ({ takeFiles }) => droppedFiles.setState({ files: await takeFiles(session, dropped, files) }),
  );
}

function onPaste(session: Session, { target, clipboardData }: ClipboardEvent): void {
  const text = clipboardData?.getData("text/plain") ?? "";
  const isInField =
    target instanceof Element && target.closest("input, textarea, dialog, .cm-editor") !== null;
  if (isInField || !/\b(MABEAM|Foundation)\./.test(text)) return;
  void withCode(
    "The console",
    () => import("../console/platform-console.ts"),
    ({ runPastedCode }) => runPastedCode(session, text),
  );
}

/** Takes over from the script in index.html. `opening` settles when the page's link has been opened or refused. */
export async function listenForDrops(session: Session, opening: Promise<void>): Promise<void> {
  window.ondragenter = window.ondragover = window.ondrop = null;
  // A drop goes to the element that was last dragged over. If the page has replaced that since, it does not reach the window.
  const onDetachedDrop = (event: Event): void => {
    if (event.target instanceof Node && !event.target.isConnected) onFileDrag(session, event as DragEvent);
  };
  for (const type of ["dragenter", "dragover", "drop"] as const)
    window.addEventListener(type, (event) => {
      event.target?.addEventListener("drop", onDetachedDrop);
      onFileDrag(session, event);
    });
  await untilStarted(opening);
  window.addEventListener("paste", (event) => onPaste(session, event));
  const drops = globalThis.earlyDrops ?? [];
  globalThis.earlyDrops = undefined;
  for (const drop of drops) await take(session, drop);
}

/** The start ends with the first frame, with a failure, or when the link waits for the user's approval. */
function untilStarted(opening: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    let isAnswered = false;
    const check = (): void => {
      const [state, { codeOffer, lineOffer }] = [runStore.getState(), uiStore.getState()];
      const isOpening = !isAnswered && codeOffer === null && lineOffer === null;
      const lacksFrame = state.opened !== undefined && state.assigns.run === undefined;
      if ((isOpening || lacksFrame) && failureOf(state) === undefined) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [runStore.subscribe(check), uiStore.subscribe(check)];
    void opening.finally(() => {
      isAnswered = true;
      check();
    });
  });
}
