/**
 * Which cells have run, have been edited since, or are stale.
 *
 * As in Livebook, a cell is stale if something that it uses has another version than when it ran, or comes from a stale
 * cell. A cell that has failed is assumed to use everything before it.
 *
 * Running a cell submits an entry to the console. An entry and its answers form a group of the console's transcript.
 */

import type { EntryGroup } from "../playground/entry-groups.ts";
import { cellOfEntry, codeOfEntry, entryOf, hasCode, parentsOf } from "./cell-entries.ts";
import type { Cell } from "./read-notebook.ts";

export interface CellState {
  /** The names are Livebook's. A `fresh` cell has never run, and an `evaluated` one is up to date. */
  readonly validity: "fresh" | "evaluated" | "edited" | "stale";
  /** The cell's latest evaluation, unless the transcript has been truncated since. */
  readonly evaluation: EntryGroup | undefined;
}

interface Evaluated {
  readonly group: EntryGroup;
  /** The version of each variable or module that the evaluation defined, by name. */
  readonly defines: ReadonlyMap<string, string>;
  /** An interned id for the versions of everything that the evaluation used, directly or through other cells. */
  readonly snapshot: number;
}

/** Evaluations in the order of the transcript, with the latest of each cell. */
class History {
  readonly latest = new Map<Cell, Evaluated>();
  readonly #snapshots = new Map<string, number>();
  readonly #cells: readonly Cell[];

  constructor(cells: readonly Cell[]) {
    this.#cells = cells;
  }

  add(cell: Cell, group: EntryGroup): void {
    const defines = new Map(hasFailed(group) ? [] : group.entry?.dependencies?.defines);
    this.latest.set(cell, { group, defines, snapshot: this.inputsOf(cell, group).snapshot });
  }

  /** An evaluation's dependencies as they are now: the cells that define what it uses, and the id of those versions. */
  inputsOf(cell: Cell, group: EntryGroup): { readonly sources: readonly Cell[]; readonly snapshot: number } {
    const parents = parentsOf(cell, this.#cells);
    const all = (): string[] => parents.flatMap((one) => [...(this.latest.get(one)?.defines.keys() ?? [])]);
    const sources: Cell[] = [];
    const versions = (hasFailed(group) ? all() : (group.entry?.dependencies?.uses ?? [])).flatMap((name) => {
      const source = parents.findLast((one) => this.latest.get(one)?.defines.has(name));
      const evaluated = source && this.latest.get(source);
      if (source === undefined || evaluated === undefined) return [];
      sources.push(source);
      return `${name} ${evaluated.defines.get(name)} ${evaluated.snapshot}`;
    });
    const key = versions.join();
    if (!this.#snapshots.has(key)) this.#snapshots.set(key, this.#snapshots.size);
    return { sources, snapshot: this.#snapshots.get(key) as number };
  }
}

const hasFailed = ({ entry, lines }: EntryGroup): boolean =>
  lines.some(({ kind, number }) => kind === "error" && number === entry?.number);

/** The state of each cell. `given` has the text of every entry of the console; `groups` has only the newest entries, with their answers. */
export function statesOf(
  cells: readonly Cell[],
  given: readonly string[],
  groups: readonly EntryGroup[],
): readonly CellState[] {
  const history = new History(cells);
  for (const group of groups) {
    const cell = cellOfEntry(group.entry?.text ?? "", cells);
    if (cell !== undefined) history.add(cell, group);
  }
  const entries = new Map(given.map((entry) => [cellOfEntry(entry, cells), entry]));
  const stale = new Set<Cell>();
  return cells.map((cell): CellState => {
    const [entry, { group, snapshot } = {}] = [entries.get(cell), history.latest.get(cell)];
    if (entry === undefined) return { validity: "fresh", evaluation: group };
    const now = group?.entry?.status === "done" ? history.inputsOf(cell, group) : undefined;
    if (now && (now.snapshot !== snapshot || now.sources.some((one) => stale.has(one)))) stale.add(cell);
    const isEdited = codeOfEntry(entry) !== codeOfEntry(entryOf(cell, cells));
    return { validity: isEdited ? "edited" : stale.has(cell) ? "stale" : "evaluated", evaluation: group };
  });
}

/** The entries that run a cell. As in Livebook, the cells that lead to it run first if they are fresh, edited or stale. */
export function entriesThrough(
  cell: Cell,
  cells: readonly Cell[],
  states: readonly CellState[],
): readonly string[] {
  const due: Cell[] = [];
  // The names that the cells in `due` will redefine. An up-to-date cell that uses one of them must run again too.
  const changing = new Set<string>();
  for (const parent of parentsOf(cell, cells)) {
    const { validity = "fresh", evaluation } = states[parent.number - 1] ?? {};
    const { uses = [], defines = [] } = evaluation?.entry?.dependencies ?? {};
    const isCurrent = validity === "evaluated" && !uses.some((name) => changing.has(name));
    if (isCurrent || (validity === "fresh" && !hasCode(parent))) continue;
    due.push(parent);
    for (const [name] of defines) changing.add(name);
  }
  return [...due, cell].map((one) => entryOf(one, cells));
}
