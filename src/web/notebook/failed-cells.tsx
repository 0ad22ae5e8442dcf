/** Lists the cells that failed below the notebook, because the later cells go on and push their errors out of view. */

import type { ReactNode } from "react";
import type { CellState } from "./cell-states.ts";
import type { Cell } from "./read-notebook.ts";

interface FailedCellsProps {
  readonly cells: readonly Cell[];
  readonly states: readonly CellState[];
  readonly showError: (cell: Cell) => void;
}

export function FailedCells({ cells, states, showError }: FailedCellsProps): ReactNode {
  const rows = cells.flatMap((cell) => {
    const evaluation = states[cell.number - 1]?.evaluation;
    const error = evaluation?.lines.find(({ kind }) => kind === "error");
    if (error === undefined || evaluation?.isLater) return [];
    return (
      <button key={cell.number} type="button" className="link-button" onClick={() => showError(cell)}>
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
