/** What the economy's pages share: columns, the progress figure, and fields that choose by title. */
import type { ReactNode } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import type { Field, FieldValue } from "../../../web/parts/form-fields.ts";
import type { Stat } from "../../../web/parts/stat-cards.tsx";
import type { Column } from "../../../web/parts/table.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import type { Progress } from "../view/assigns.ts";

type Titles = Readonly<Record<string, string>>;

export function numberColumn<Row>(
  title: string,
  widthPx: number,
  value: (row: Row) => number | null,
  format: (value: number) => string = formatCount,
): Column<Row> {
  const render = (row: Row): string => {
    const number = value(row);
    return number === null ? "–" : format(number);
  };
  return { title, value, render, widthPx, numeric: true };
}

export function twoDigits(value: number): string {
  return value.toFixed(2);
}

export function progressStat({ round, bidders, stalledS }: Progress): Stat {
  const stat = { label: "Rounds settled", value: formatCount(round) };
  if (stalledS !== null) return { ...stat, detail: `Stalled: no round for ${stalledS} s`, tone: "bad" };
  return { ...stat, detail: `${pluralize(bidders, "agent")} bid in the last` };
}

export function titledChoice(name: string, label: string, titles: Titles): Field {
  return { name, label, type: "choice", choices: Object.values(titles) };
}

export function idOf(titles: Titles, title: FieldValue): string {
  return Object.keys(titles).find((id) => titles[id] === title) ?? "";
}

export function NoEconomy(): ReactNode {
  return (
    <EmptyState
      title="No ledger is running"
      reason="The economy is kept in the Raft log, and no consensus server is up."
    />
  );
}
