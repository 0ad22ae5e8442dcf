/**
 * A notebook's cells as console entries. An entry's first line names its cell and the cells that lead to it, so the
 * entries alone say which answer belongs where and what was edited, also after a reload or a rewind.
 */

import { ENTRY_LENGTH_MAX } from "#beam/world/console.ts";
import { withCellCode } from "./edit-cell.ts";
import { type Cell, cellsIn } from "./read-notebook.ts";

const HEADING = /^# Cell (\d+) \(.*\n?/;
/** Release 0.5.0 named no parents, and did not count empty cells. */
const EARLIER_HEADING = /^# Cell (\d+)(?:, in branch \d+ from cell \d+)?\n/;
const TOO_LONG = `raise "a cell may have ${ENTRY_LENGTH_MAX} characters"`;

export const hasCode = ({ code }: Cell): boolean => code.trim() !== "";

/** The cells that lead to a cell, first to last. */
export function parentsOf({ after }: Cell, cells: readonly Cell[]): readonly Cell[] {
  const parents: Cell[] = [];
  for (let one = cells[after - 1]; one !== undefined; one = cells[one.after - 1]) parents.push(one);
  return parents.reverse();
}

/** `1-3, 7` */
function rangesOf(cells: readonly Cell[]): string {
  const ranges: [first: number, last: number][] = [];
  for (const { number } of cells) {
    const range = ranges.at(-1);
    if (range?.[1] === number - 1) range[1] = number;
    else ranges.push([number, number]);
  }
  return ranges.map(([first, last]) => (first === last ? first : `${first}-${last}`)).join(", ");
}

/** `:elixir_notebook` (elixir/library/console/notebook.ex) reads the first line. */
export function entryOf(cell: Cell, cells: readonly Cell[]): string {
  const place = cell.after === 0 ? "first" : `after ${rangesOf(parentsOf(cell, cells))}`;
  const heading = `# Cell ${cell.number} (${cell.isInBranch ? "in a branch, " : ""}${place})\n`;
  const entry = (heading + cell.code).trimEnd();
  // The console would refuse it, and with it the whole run.
  return entry.length > ENTRY_LENGTH_MAX ? heading + TOO_LONG : entry;
}

/** Empty for a notebook that cannot be read. */
export function entriesOfNotebook(text: string): readonly string[] {
  const cells = cellsIn(text);
  return cells.filter(hasCode).map((cell) => entryOf(cell, cells));
}

export const isEarlierEntry = (entry: string): boolean => EARLIER_HEADING.test(entry);

export const codeOfEntry = (entry: string): string =>
  entry.replace(isEarlierEntry(entry) ? EARLIER_HEADING : HEADING, "");

/** Undefined for an entry that was typed at the prompt. */
export function cellOfEntry(entry: string, cells: readonly Cell[]): Cell | undefined {
  const earlier = EARLIER_HEADING.exec(entry)?.[1];
  if (earlier === undefined) return cells[Number(HEADING.exec(entry)?.[1]) - 1];
  return cells.filter(hasCode)[Number(earlier) - 1];
}

/** The notebook with each cell as these entries have run it last. */
export function withEditsOf(entries: readonly string[], text: string): string {
  const cells = cellsIn(text);
  const latest = new Map(
    entries.filter((entry) => HEADING.test(entry)).map((entry) => [cellOfEntry(entry, cells), entry]),
  );
  let edited = text;
  for (const [cell, entry] of latest) {
    const code = codeOfEntry(entry);
    if (cell === undefined || code === cell.code.trimEnd() || code === TOO_LONG) continue;
    const changed = withCellCode(edited, cell.number, code);
    if (changed.ok) edited = changed.value;
  }
  return edited;
}
