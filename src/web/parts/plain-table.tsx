/** A short list as an HTML table. Unlike `Table` it neither sorts nor scrolls, and its cells may hold buttons and fields. */
import type { ReactNode } from "react";

export interface PlainColumn<R> {
  /** A table in which no column has a title has no heading row. */
  readonly title?: string;
  readonly cell: (row: R, index: number) => ReactNode;
  /** Of its heading and its cells. */
  readonly className?: string;
  /** Of its cells only. */
  readonly cellClassName?: string;
  /** The tooltip of its heading. */
  readonly hint?: string;
}

interface PlainTableProps<R> {
  readonly className?: string;
  /** The accessible name of a table without a caption. */
  readonly label?: string;
  readonly caption?: string;
  /** The caption is then read out, but not drawn. */
  readonly hidesCaption?: boolean;
  /** The first one holds the row headers. */
  readonly columns: readonly PlainColumn<R>[];
  readonly rows: readonly R[];
  readonly rowId: (row: R, index: number) => string | number;
  /** Data attributes of a row, for style sheets. */
  readonly rowData?: (row: R) => Readonly<Record<`data-${string}`, boolean | string>>;
}

export function PlainTable<R>(props: PlainTableProps<R>): ReactNode {
  const { className, label, caption, hidesCaption = false, rows, rowId, rowData } = props;
  // Titles may repeat, and columns never move.
  const columns = props.columns.map((column, key) => ({ ...column, key }));
  return (
    <table className={className} aria-label={label}>
      {caption === undefined ? null : (
        <caption className={hidesCaption ? "visually-hidden" : undefined}>{caption}</caption>
      )}
      {columns.some(({ title }) => title !== undefined) && (
        <thead>
          <tr>
            {columns.map(({ key, title, ...column }) =>
              title === undefined ? (
                <td key={key} />
              ) : (
                <th key={key} scope="col" className={column.className} title={column.hint}>
                  {title}
                </th>
              ),
            )}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((row, index) => (
          <tr key={rowId(row, index)} {...rowData?.(row)}>
            {columns.map(({ key, cell, ...column }) => {
              const classes = [column.className, column.cellClassName].join(" ").trim() || undefined;
              return key === 0 ? (
                <th key={key} scope="row" className={classes}>
                  {cell(row, index)}
                </th>
              ) : (
                <td key={key} className={classes}>
                  {cell(row, index)}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
