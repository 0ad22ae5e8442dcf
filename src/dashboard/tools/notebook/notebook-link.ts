/**
 * Adds to a link the notebook's cells that were edited but not run. A run holds the notebook's text only as a comment, so the run
 * stays the same.
 */

import { contentHashOf } from "#beam/world/attachments.ts";
import { attach } from "#worker/attachments/attach.ts";
import { CODE_PARAMETER } from "#worker/user-code.ts";
import { writeLinkFiles } from "../../state/link-files.ts";
import type { Address } from "../../state/url-state.ts";
import { draftOfSession, editedNotebookCode } from "../editor/session-code.ts";
import { draftOfRun, openDraftOf, playgroundStore } from "../playground/playground-store.ts";
import { NOTEBOOK_ENDING } from "./notebook-file.ts";

/**
 * Returns the link's fragment `hash` with the edits. `code` is the reference to the run's stored code. A link without such edits is
 * unchanged.
 */
export function withUnrunEdits(hash: string, code: string, { inputs }: Address): string {
  const [draft, { fileName }] = [openDraftOf(), draftOfSession(code)];
  const isOfRun = playgroundStore.getState().lastRun.code === code && NOTEBOOK_ENDING.test(fileName);
  if (draft === undefined || !isOfRun || draftOfRun(code, inputs).text === draft.text) return hash;
  const edited = editedNotebookCode({ fileName, text: draft.text }, inputs.length);
  const linked = attach(edited.fileName, edited.text);
  const [before, file] = [code, linked].map((one) => writeLinkFiles({ [CODE_PARAMETER]: one })[0]);
  if (before === undefined || file === undefined) return hash;
  return hash.replace(contentHashOf(code), contentHashOf(linked)).replace(before, file);
}
