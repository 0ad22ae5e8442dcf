/** A short list as an HTML table. Unlike `Table` it neither sorts nor scrolls, and its cells may hold buttons and fields. */
import type { ReactNode } from "react";

type DataAttributes = Readonly<Record<`data-${string}`, boolean | string>>;

export interface PlainColumn<R> {
  /** A table in which no column has a title has no heading row. */
  readonly title?: ReactNode;
  readonly cell: (row: R, index: number) => ReactNode;
  /** Of its heading and its cells. */
  readonly className?: string;
  /** Of its cells only. */
  readonly cellClassName?: string;
  /** Data attributes of its heading and its cells, for style sheets. */
  readonly data?: DataAttributes;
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
  /** False if the first column holds values like the others, and does not name its rows. */
  readonly hasRowHeaders?: boolean;
  readonly columns: readonly PlainColumn<R>[];
  readonly rows: readonly R[];
  readonly rowId: (row: R, index: number) => string | number;
  /** Data attributes of a row, for style sheets. */
  readonly rowData?: (row: R) => DataAttributes;
}

const classesOf = (...names: readonly (string | undefined)[]): string | undefined =>
  names.join(" ").trim() || undefined;

export function PlainTable<R>(props: PlainTableProps<R>): ReactNode {
  const {
    className,
    label,
    caption,
    hidesCaption = false,
    hasRowHeaders = true,
    rows,
    rowId,
    rowData,
  } = props;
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
                <th key={key} scope="col" className={column.className} title={column.hint} {...column.data}>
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
              const classes = classesOf(column.className, column.cellClassName);
              return key === 0 && hasRowHeaders ? (
                <th key={key} scope="row" className={classes} {...column.data}>
                  {cell(row, index)}
                </th>
              ) : (
                <td key={key} className={classes} {...column.data}>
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
