/** Recognises another program that was pasted over a file, and finds it a name. */

import type { UserCode } from "../../host/user-code.ts";
import { templateOf } from "../editor/drafts.ts";
import { draftOfSession } from "../editor/session-code.ts";
import { EXAMPLES } from "./examples.ts";
import { hashOfText, type LastRun } from "./playground-store.ts";

/** A heredoc, a string, a character or a comment, none of which defines a module; or a definition. */
const DEFINITION = /"""[\s\S]*?"""|"(?:[^"\\\n]|\\.)*"|(?<!\w)\?\S|#.*|\bdefmodule[ (]+([A-Z][\w.]*)/g;

export const modulesIn = (text: string): readonly string[] =>
  [...text.matchAll(DEFINITION)].flatMap(([, name]) => name ?? []);

/** Whether none of the earlier modules is left. */
export function isOtherProgram(earlierText: string, text: string): boolean {
  const [before, now] = [modulesIn(earlierText), modulesIn(text)];
  return before.length > 0 && !before.some((name) => now.includes(name));
}

/** `key_value.exs` for a text whose first module is `KeyValue.Store`. */
function nameAfterModule(text: string): string {
  const stem = modulesIn(text)[0]?.split(".")[0] || "scratch";
  return `${stem.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, "_").toLowerCase()}.exs`;
}

/** Undefined unless the file is named after an example or a module that it no longer holds. */
export function newNameOf({ fileName, text }: UserCode, { code, textHash }: LastRun): string | undefined {
  const name = fileName.replace(/-\d+(?=\.exs$)/, "");
  const example = EXAMPLES.find((one) => one.fileName === name);
  const before = example && hashOfText(example.text) === textHash ? example.text : draftOfSession(code).text;
  const isNamedAfterIt = example !== undefined || name === nameAfterModule(before);
  const isReplaced = isNamedAfterIt && templateOf(fileName) === undefined && isOtherProgram(before, text);
  return isReplaced ? nameAfterModule(text) : undefined;
}
