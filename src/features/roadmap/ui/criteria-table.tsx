/** The criteria of one phase. A title unfolds its method, flags and further figures. */
import { type ReactNode, useState } from "react";
import { Button } from "../../../web/widgets/button.tsx";
import type { Cell, CriterionRow, Measurement } from "../view/assigns.ts";

interface TableProps {
  readonly label: string;
  readonly rows: readonly CriterionRow[];
  readonly stages: Pick<Measurement, "before" | "after">;
  readonly onCompare: (row: CriterionRow) => void;
}

export function CriteriaTable({ label, rows, stages, onCompare }: TableProps): ReactNode {
  return (
    <table className="roadmap-table" aria-label={label}>
      <thead>
        <tr>
          <th scope="col">Criterion</th>
          <th scope="col">Target</th>
          <th scope="col">{`Before (stage ${stages.before})`}</th>
          <th scope="col">{`After (stage ${stages.after})`}</th>
          <th scope="col">Paired runs</th>
        </tr>
      </thead>
      {rows.map((row) => (
        <Rows key={row.id} row={row} onCompare={onCompare} />
      ))}
    </table>
  );
}

function Rows({ row, onCompare }: { readonly row: CriterionRow } & Pick<TableProps, "onCompare">): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const flags = row.flags.length === 0 ? "" : ` Depends on ${row.flags.join(", ")}.`;
  return (
    <tbody>
      <tr>
        <th scope="row">
          <button
            type="button"
            className="roadmap-unfold"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {row.title}
          </button>
        </th>
        <td data-label="Target">{row.target.replace(/^= /, "").replace(">=", "≥").replace("<=", "≤")}</td>
        <Value label="Before" cell={row.before} />
        <Value label="After" cell={row.after} />
        <td>
          <Button hint={`Open both runs side by side: ${row.title}`} onPress={() => onCompare(row)}>
            Compare
          </Button>
        </td>
      </tr>
      {isOpen ? (
        <>
          <tr className="roadmap-note">
            <td colSpan={5}>{`${row.method} Kind: ${row.kind}.${flags}`}</td>
          </tr>
          {row.detailTitles.map((title, at) => (
            <tr key={title} className="roadmap-note">
              <th scope="row">{title}</th>
              <td />
              <td>{row.before?.details[at] ?? "–"}</td>
              <td>{row.after?.details[at] ?? "–"}</td>
              <td />
            </tr>
          ))}
        </>
      ) : null}
    </tbody>
  );
}

function Value({ label, cell }: { readonly label: string; readonly cell: Cell | null }): ReactNode {
  return (
    <td data-label={label}>
      {cell === null ? (
        <span className="roadmap-note" role="img" aria-label="not measured yet">
          …
        </span>
      ) : (
        <>
          <span className="roadmap-verdict" data-bad={!cell.met}>
            {cell.met ? "met" : "missed"}
          </span>{" "}
          {cell.value}
        </>
      )}
    </td>
  );
}
