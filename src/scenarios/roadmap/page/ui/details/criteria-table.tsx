/** The criteria of one phase. A title unfolds its method, flags, seeded bugs and further figures. */
import { type ReactNode, useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { CRITERION_BUGS } from "../../../index.ts";
import type { Cell, CriterionRow, Measurement } from "../../view/assigns.ts";
import { chooseBug } from "../choices.ts";

interface TableProps {
  readonly label: string;
  readonly rows: readonly CriterionRow[];
  readonly measurement: Pick<Measurement, "before" | "after" | "bugs">;
  readonly onCompare: (row: CriterionRow) => void;
}

export function CriteriaTable({ label, rows, measurement, onCompare }: TableProps): ReactNode {
  return (
    <table className="roadmap-table" aria-label={label}>
      <thead>
        <tr>
          <th scope="col">Criterion</th>
          <th scope="col">Target</th>
          <th scope="col">{`Before (stage ${measurement.before})`}</th>
          <th scope="col">{`After (stage ${measurement.after})`}</th>
          <th scope="col">Paired runs</th>
        </tr>
      </thead>
      {rows.map((row) => (
        <Rows key={row.id} row={row} bug={measurement.bugs[row.id]} onCompare={onCompare} />
      ))}
    </table>
  );
}

interface RowProps extends Pick<TableProps, "onCompare"> {
  readonly row: CriterionRow;
  /** The seeded bug that the user has switched on for this row. */
  readonly bug: string | undefined;
}

function Rows({ row, bug, onCompare }: RowProps): ReactNode {
  const after = bug === undefined ? row.after : row.withBug?.bug === bug ? row.withBug : null;
  const [isOpen, setOpen] = useState(false);
  const flags = row.flags.length === 0 ? "" : ` Depends on ${row.flags.join(", ")}.`;
  return (
    <tbody data-caught={bug !== undefined && after?.met === false}>
      <tr>
        <th scope="row">
          <button
            type="button"
            className="bare-button roadmap-unfold"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            <span>
              {row.title}
              {row.standIn === null ? null : (
                <span className="hint roadmap-note">{` (${row.kind}, counted apart)`}</span>
              )}
            </span>
          </button>
        </th>
        <td data-label="Target">{row.target}</td>
        <Value label="Before" cell={row.before} />
        <Value label="After" cell={after}>
          {bug === undefined ? null : (
            <span className="hint roadmap-note roadmap-bug">with a seeded bug</span>
          )}
        </Value>
        <td>
          <Button hint={`Open both runs side by side: ${row.title}`} onPress={() => onCompare(row)}>
            Compare
          </Button>
        </td>
      </tr>
      {isOpen ? (
        <>
          <tr className="hint roadmap-note">
            <td colSpan={5}>
              {`${row.method} Kind: ${row.kind}. ${row.standIn ?? ""}${flags}`}
              {row.bugs.length === 0 ? null : <CriterionBugs row={row} chosen={bug} />}
            </td>
          </tr>
          {row.detailTitles.map((title, at) => (
            <tr key={title} className="hint roadmap-note">
              <th scope="row">{title}</th>
              <td />
              <td>{row.before?.details[at] ?? "–"}</td>
              <td>{after?.details[at] ?? "–"}</td>
              <td />
            </tr>
          ))}
        </>
      ) : null}
    </tbody>
  );
}

interface ValueProps {
  readonly label: string;
  readonly cell: Cell | null;
  readonly children?: ReactNode;
}

function Value({ label, cell, children }: ValueProps): ReactNode {
  return (
    <td data-label={label}>
      {cell === null ? (
        <span className="hint roadmap-note" role="img" aria-label="not measured yet">
          …
        </span>
      ) : (
        <>
          <span className="roadmap-verdict" data-bad={!cell.met}>
            {cell.met ? "Met:" : "Not met:"}
          </span>{" "}
          {cell.value}
        </>
      )}
      {children}
    </td>
  );
}

// The seeded bugs that a criterion must catch. Ticking one measures the criterion again with it.

/** `chosen` follows the user at once, while the row's measurement follows the worker. */
function CriterionBugs({
  row,
  chosen,
}: {
  readonly row: CriterionRow;
  readonly chosen: string | undefined;
}): ReactNode {
  return (
    <fieldset className="roadmap-bugs">
      <legend>Seeded bugs that it must catch. Tick one to measure “After” with it.</legend>
      {row.bugs.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={name === chosen}
            onChange={() => chooseBug(row.id, name === chosen ? undefined : name)}
          />
          <span>
            <code>{name}</code> {CRITERION_BUGS[name]}
          </span>
        </label>
      ))}
    </fieldset>
  );
}
