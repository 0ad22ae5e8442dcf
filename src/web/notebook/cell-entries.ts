/**
 * A notebook's cells as console entries. An entry's first line names its cell, so the transcript alone says which answer
 * belongs where, also after a reload or a rewind, and when two cells have the same code.
 */

import { ENTRY_LENGTH_MAX } from "../../engine/world/console.ts";
import type { EntryGroup } from "../playground/entry-groups.ts";
import { type Cell, readNotebook } from "./read-notebook.ts";

/** `:elixir_notebook` (elixir/library/console/notebook.ex) reads the first line. */
export function entryOf({ number, branch, code }: Cell): string {
  const heading = `# Cell ${number}${branch ? `, in branch ${branch.section} from cell ${branch.from}` : ""}\n`;
  // The console would refuse it, and with it the whole run.
  if (heading.length + code.length > ENTRY_LENGTH_MAX)
    return `${heading}raise "a cell may have ${ENTRY_LENGTH_MAX} characters"`;
  return heading + code;
}

/** Empty for a notebook that cannot be read. */
export function entriesOfNotebook(text: string): readonly string[] {
  const blocks = readNotebook("", text);
  return blocks.ok ? blocks.value.filter((block) => block.kind === "cell").map(entryOf) : [];
}

/** The latest evaluation of each entry, by its text. */
export function evaluationsIn(groups: readonly EntryGroup[]): ReadonlyMap<string | undefined, EntryGroup> {
  return new Map(groups.map((group) => [group.entry?.text, group]));
}

/** The entries that run a cell. As in Livebook, the cells that lead to it run first if they have not yet. */
export function entriesThrough(
  cell: Cell,
  cells: readonly Cell[],
  evaluations: ReadonlyMap<string | undefined, EntryGroup>,
): readonly string[] {
  const entries = [entryOf(cell)];
  // A long transcript has lost its first entries, so a later cell that has run also vouches for those that lead to it.
  const done = new Set<number>();
  for (const one of cells.toReversed())
    if (done.has(one.number) || evaluations.has(entryOf(one))) done.add(one.number).add(one.after);
  for (
    let one = cells[cell.after - 1];
    one !== undefined && !done.has(one.number);
    one = cells[one.after - 1]
  )
    entries.unshift(entryOf(one));
  return entries;
}
