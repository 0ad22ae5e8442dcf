/**
 * Converts between a draft and the code of its `iex -S mix` run.
 *
 * A notebook or a transcript is no Elixir source. Its text follows the code as a comment, so that links and journals carry it.
 */

import { decodeBytes } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { readPastedTranscript } from "#elixir/console/pasted-transcript.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { NOTEBOOK_HEADING, notebookFileName, sessionFileName, sourceFileName } from "#worker/session-file.ts";
import type { UserCode } from "#worker/user-code.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";

const TRANSCRIPT_HEADING = "\n# Made from this transcript:\n";
const QUOTE = "#|";
/** Ends the code of a notebook that has the edits of that many inputs already, and later ones. */
const EDITED_AFTER = /\n# Edited after (\d+) inputs\.$/;

/** Elixir refuses the characters that change the direction of text, even in a comment. */
const quoted = (text: string): string =>
  QUOTE +
  text.replace(/[\u202a-\u202e\u2066-\u2069]/g, "").replace(/\r(?!\n)|[\n\u2028\u2029]/g, `\n${QUOTE}`);

export function sessionCodeOf({ fileName, text }: UserCode): UserCode {
  const name = sessionFileName(fileName.replace(NOTEBOOK_ENDING, ".exs"));
  if (NOTEBOOK_ENDING.test(fileName)) return { fileName: name, text: NOTEBOOK_HEADING + quoted(text) };
  const source = readPastedTranscript(text)?.source;
  // A link cannot carry an empty file.
  return {
    fileName: name,
    text: source === undefined ? text || "\n" : source + TRANSCRIPT_HEADING + quoted(text),
  };
}

/** The code for a link to a notebook that was edited after the run's last input. */
export function editedNotebookCode(notebook: UserCode, inputCount: number): UserCode {
  const { fileName, text } = sessionCodeOf(notebook);
  return { fileName, text: `${text}\n# Edited after ${inputCount} inputs.` };
}

const storedText = (reference: string): string => decodeBytes(storedBytes(reference) ?? new Uint8Array());

/** How many of the run's inputs are older than its notebook's text. */
export const countOlderInputs = (reference: string): number =>
  Number(EDITED_AFTER.exec(storedText(reference))?.[1] ?? 0);

/** Whether the draft is neither a notebook nor a transcript. */
export function isPlainSource({ fileName, text }: UserCode): boolean {
  return !NOTEBOOK_ENDING.test(fileName) && readPastedTranscript(text) === undefined;
}

/** The user approves the draft, so a comment counts only if it gives exactly the code that would run. */
export function draftOfSession(reference: string): UserCode {
  const fileName = sourceFileName(fileNameOf(reference));
  const stored = storedText(reference);
  const isNotebook = stored.startsWith(NOTEBOOK_HEADING);
  const text = isNotebook ? stored.replace(EDITED_AFTER, "") : stored;
  const comment = text.split(isNotebook ? NOTEBOOK_HEADING : TRANSCRIPT_HEADING).at(-1) ?? "";
  const draft = {
    fileName: isNotebook ? notebookFileName(fileName) : fileName,
    text: comment.slice(QUOTE.length).replaceAll(`\n${QUOTE}`, "\n"),
  };
  return comment !== text && sessionCodeOf(draft).text === text ? draft : { fileName, text: stored };
}
