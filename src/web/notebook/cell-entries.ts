/**
 * A notebook's cells as console entries. An entry's first line names its cell, so the transcript alone says which answer
 * belongs where, also after a reload or a rewind, and when two cells have the same code.
 */

import type { ConsoleLine } from "../../host/assigns/console.ts";
import { type Cell, readNotebook } from "./read-notebook.ts";

/** `:elixir_notebook` (elixir/library/console/notebook.ex) reads the first line. */
export function entryOf({ number, after, code }: Cell): string {
  return `# Cell ${number}${after === number - 1 ? "" : `, after cell ${after}`}\n${code}`;
}

/** Empty for a notebook that cannot be read. */
export function entriesOfNotebook(text: string): readonly string[] {
  const blocks = readNotebook("", text);
  return blocks.ok ? blocks.value.filter((block) => block.kind === "cell").map(entryOf) : [];
}

export interface Evaluation {
  readonly entry: ConsoleLine;
  /** Its answer, and what was printed until the next entry began. */
  readonly lines: readonly ConsoleLine[];
}

/** The latest evaluation of each entry, by its text. */
export function evaluationsIn(transcript: readonly ConsoleLine[]): ReadonlyMap<string, Evaluation> {
  const evaluations = new Map<string, Evaluation>();
  let lines: ConsoleLine[] = [];
  for (const line of transcript) {
    if (line.kind === "entry") {
      lines = [];
      evaluations.set(line.text, { entry: line, lines });
    } else lines.push(line);
  }
  return evaluations;
}
