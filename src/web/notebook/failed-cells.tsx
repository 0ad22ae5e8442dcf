/** Lists the cells that failed below the notebook, because the later cells go on and push their errors out of view. */

import type { ReactNode } from "react";
import type { EntryGroup } from "../playground/entry-groups.ts";
import { entryOf } from "./cell-entries.ts";
import type { Cell } from "./read-notebook.ts";

interface FailedCellsProps {
  readonly cells: readonly Cell[];
  readonly evaluations: ReadonlyMap<string | undefined, EntryGroup>;
  readonly showError: (cell: Cell) => void;
}

export function FailedCells({ cells, evaluations, showError }: FailedCellsProps): ReactNode {
  const rows = cells.flatMap((cell) => {
    const evaluation = evaluations.get(entryOf(cell));
    const error = evaluation?.lines.find(({ kind }) => kind === "error");
    if (error === undefined || evaluation?.isLater) return [];
    return (
      <button key={cell.number} type="button" onClick={() => showError(cell)}>
        Cell {cell.number} failed: <span translate="no">{error.text.trim().split("\n")[0]}</span>
      </button>
    );
  });
  if (rows.length === 0) return null;
  return (
    <section className="notebook-failures" aria-label="Failed cells">
      {rows}
    </section>
  );
}
