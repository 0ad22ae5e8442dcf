/** Saves the progress record as a file, merges one in, or starts again. */

import { type ReactNode, useRef } from "react";
import { decodeFile } from "#beam/base/index.ts";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { hasUnsavedLabWork } from "#dashboard/state/saved/lab-storage.ts";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { unsavedStore } from "#dashboard/state/storage/stored-text.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { lessonStore } from "../../migrations/ui/lesson-record.ts";
import { NOT_BEGUN } from "../model/progress.ts";
import { courseStore, keepChapters } from "./chapter-progress.ts";
import { type Merged, mergeRecord, writeRecord } from "./progress-record.ts";

/**
 * A progress file.
 * @limit Labs
 */
const FILE_BYTES_MAX = 10_000_000;

function save(): void {
  noteDeliberateSave();
  saveFile("mabeam-progress.json", new Blob([writeRecord()], { type: "application/json" }));
}

function tell({ spareDrafts, offeredLabs, unreadable }: Merged): void {
  noteDeliberateSave();
  const labs = [...new Set(spareDrafts.map((name) => name.split(".")[0]))];
  const sentences = [
    "The progress in the file was added to yours.",
    labs.length > 0 && `It has other code for ${labs.join(", ")}; you can switch to it in the lab.`,
    offeredLabs > 0 && "Its added labs wait for your approval under Labs.",
  ];
  addNotice(uiStore, "info", sentences.filter(Boolean).join(" "));
  if (unreadable > 0)
    addNotice(
      uiStore,
      "problem",
      `Left out as damaged or from a newer version: ${unreadable} of the file’s lesson scores and lab records.`,
    );
  if (hasUnsavedLabWork(unsavedStore.getState()))
    addNotice(
      uiStore,
      "problem",
      "The browser’s storage is full or switched off. Keep the file: a reload would lose the labs’ part.",
    );
}

export async function loadProgress(file: File): Promise<void> {
  const refuse = (cause: string): void =>
    addNotice(uiStore, "problem", `${file.name} was not loaded: ${cause}`);
  if (file.size > FILE_BYTES_MAX) return refuse(`it is larger than ${FILE_BYTES_MAX / 1e6} MB.`);
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return refuse("it cannot be read.");
  const text = decodeFile(new Uint8Array(bytes));
  if (!text.ok) return refuse(`${text.error}.`);
  const merged = mergeRecord(text.value);
  return merged.ok ? tell(merged.value) : refuse(merged.error);
}

function reset(): void {
  const { chapters } = courseStore.getState();
  const before = JSON.stringify({ ...lessonStore.getState(), chapters });
  keepChapters(
    Object.fromEntries(Object.entries(chapters).map(([id, { code }]) => [id, { ...NOT_BEGUN, code }])),
  );
  lessonStore.setState({ taken: {}, guesses: {} });
  addNotice(uiStore, "info", "The chapters were reset. Your code and lab scores are kept.", {
    label: "Undo",
    press: () => void mergeRecord(before),
  });
}

export function ProgressActions(): ReactNode {
  return (
    <div className="control-row course-actions">
      <ProgressFileButtons />
      <Button onPress={reset}>Reset progress</Button>
    </div>
  );
}

export function ProgressFileButtons(): ReactNode {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onPress={save}>Save progress</Button>
      <Button onPress={() => picker.current?.click()}>Load progress</Button>
      <input
        ref={picker}
        type="file"
        accept=".json,application/json"
        hidden
        aria-label="Progress file"
        onChange={({ currentTarget: input }) => {
          for (const file of input.files ?? []) void loadProgress(file);
          // Otherwise choosing the same file again would do nothing.
          input.value = "";
        }}
      />
    </>
  );
}
