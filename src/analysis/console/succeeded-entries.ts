/** Finds the entries of a transcript whose effects are still there. */

import type { TranscriptLine } from "./transcript.ts";

export const isShellExit = ({ kind, text }: TranscriptLine): boolean =>
  kind === "error" && text.startsWith("** (EXIT from");

/** The entries with a result, since a link last killed the shell and with it what those had started. */
export function succeededEntries(lines: readonly TranscriptLine[]): string[] {
  const recent = lines.slice(lines.findLastIndex(isShellExit) + 1);
  const failed = new Set(recent.flatMap(({ kind, number }) => (kind === "error" ? number : [])));
  return recent.flatMap(({ status, number, text }) => (status === "done" && !failed.has(number) ? text : []));
}
