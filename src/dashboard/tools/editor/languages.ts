/** The language of a draft, by its name, and of a pasted text, by its content. */

import { isElixirFile } from "#elixir/project/files.ts";
import { isPython } from "#worker/user-code.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";

export const EXTENSIONS = { TypeScript: "ts", Elixir: "ex", Python: "py" } as const;

export type Language = keyof typeof EXTENSIONS;

/** Lines that only a whole file or script of the language has. A file may quote another language, so Elixir's come last. */
const SIGNS: readonly (readonly [Language, RegExp])[] = [
  ["TypeScript", /^export default define|^(import|\}) .*from "mabeam-live/m],
  ["Python", /^def (vote|objective)\(.*\).*:[ \t]*$/m],
  ["Elixir", /^[ \t]*(def(module|protocol|impl) [A-Z].*\bdo\b|IO\.(puts|inspect)\b|ExUnit\.start\b)/m],
];

export function languageOf(fileName: string): Language {
  return isPython(fileName)
    ? "Python"
    : isElixirFile(fileName) || NOTEBOOK_ENDING.test(fileName)
      ? "Elixir"
      : "TypeScript";
}

/** The language of a text, if that is plainly not the one of its draft. */
export function otherLanguageOf(fileName: string, text: string): Language | undefined {
  const found = SIGNS.find(([, sign]) => sign.test(text))?.[0];
  return found === languageOf(fileName) ? undefined : found;
}

/** Whether Elixir source is a rule for the agents' votes: `vote` gives their decisions, and the code has no processes. */
export function isVotingPolicy(text: string): boolean {
  const code = text.replace(/^[ \t]*#.*/gm, "");
  const hasProcesses = /\b(GenServer|Supervisor|Agent\.\w|spawn|send\(|receive do)/.test(code);
  return /\bdef vote\(/.test(code) && /[:"](accept|reject|abstain)\b/.test(code) && !hasProcesses;
}
