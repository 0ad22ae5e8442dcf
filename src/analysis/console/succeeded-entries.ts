/** Finds the entries of a transcript whose effects are still there. */

import type { TranscriptLine } from "./transcript.ts";

/** The entries with a result, since a link last killed the shell and with it what those had started. */
export function succeededEntries(lines: readonly TranscriptLine[]): string[] {
  const recent = lines.slice(
    lines.findLastIndex(({ kind, text }) => kind === "error" && text.startsWith("** (EXIT from")) + 1,
  );
  const failed = new Set(recent.flatMap(({ kind, number }) => (kind === "error" ? number : [])));
  return recent.flatMap(({ status, number, text }) => (status === "done" && !failed.has(number) ? text : []));
}
