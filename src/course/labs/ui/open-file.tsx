/** Takes a chosen or dropped file: a lab file goes to its approval, a solution replaces its lab's draft, and progress is merged. */

import { type ReactNode, useRef } from "react";
import type { LabInfo, LabLanguage } from "#analysis/labs/results.ts";
import { decodeFile } from "#beam/base/index.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { definesLab, placeOfLabFile } from "#dashboard/state/lab-file.ts";
import { FILE_BYTES_MAX } from "#dashboard/state/link-files.ts";
import { openLabs } from "#dashboard/state/open-labs.ts";
import { keep, keepDraft, keptStore, recordOf } from "#dashboard/state/saved/lab-storage.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { labIdIn } from "#worker/labs/lab-files.ts";
import { loadProgress } from "../../chapters/ui/progress-actions.tsx";
import { LANGUAGES, openLab, solutionName } from "./lab-library.ts";

const EXTENSIONS = [".ts", ".mts", ".js", ".mjs", ".ex", ".exs"];

/** `what` completes the notice, which offers Undo. */
export function replaceDraft({ id }: LabInfo, language: LabLanguage, text: string, what: string): void {
  const name = `${id}.${language}`;
  const before = recordOf(keptStore.getState(), "draft", name);
  keepDraft(id, language, text);
  if (before === undefined || before.text === text) return;
  const sentence = `${solutionName(id, language)} ${what}.`;
  // An earlier notice with the same words would undo to an older text.
  uiStore.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.text !== sentence) }));
  addNotice(uiStore, "info", sentence, { label: "Undo", press: () => keep("draft", name, before) });
}

/** Returns why the file was refused, if it was. */
async function take(file: File, shownId: string | undefined): Promise<string | undefined> {
  if (!EXTENSIONS.some((extension) => file.name.toLowerCase().endsWith(extension)))
    return "it is not an Elixir or TypeScript file.";
  if (file.size > FILE_BYTES_MAX) return `it is larger than ${FILE_BYTES_MAX / 1_000} kB.`;
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return "it cannot be read.";
  const decoded = decodeFile(new Uint8Array(bytes));
  if (!decoded.ok) return `${decoded.error}.`;
  const text = decoded.value.replace(/\r\n?/g, "\n");
  if (text.trim() === "") return "it is empty.";
  if (definesLab(text)) return void openLabs(placeOfLabFile(text));
  const id = labIdIn(text) ?? shownId;
  if (id === undefined) return "it is neither a lab (defineLab) nor the solution of one.";
  const lab = await openLab(id);
  if (!lab.ok) return lab.error;
  const language = isElixirFile(file.name) ? "elixir" : "typescript";
  if (lab.value.info.starters[language] === undefined)
    return `this lab has no ${LANGUAGES[language].title} version.`;
  replaceDraft(lab.value.info, language, text, `was replaced by ${file.name}`);
  if (id !== shownId) openLabs({ id });
  return undefined;
}

export async function takeLabFiles(files: readonly File[], shownId: string | undefined): Promise<void> {
  const [file] = files;
  if (file === undefined) return;
  if (files.length > 1)
    return addNotice(uiStore, "problem", "Open one file at a time: a lab and a solution are one file each.");
  if (/\.json$/i.test(file.name)) return loadProgress(file);
  const refusal = await take(file, shownId);
  if (refusal !== undefined) addNotice(uiStore, "problem", `${file.name} was not opened: ${refusal}`);
}

export function OpenFileButton({
  label,
  info,
}: {
  readonly label: string;
  readonly info?: LabInfo;
}): ReactNode {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onPress={() => picker.current?.click()}>{label}</Button>
      <input
        ref={picker}
        type="file"
        accept={EXTENSIONS.join()}
        hidden={true}
        onChange={({ currentTarget: input }) => {
          void takeLabFiles([...(input.files ?? [])], info?.id);
          input.value = "";
        }}
      />
    </>
  );
}
