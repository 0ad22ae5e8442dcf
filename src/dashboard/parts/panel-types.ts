/** What lies below a scenario's picture, as data. `panels.tsx` draws it with the shared tables and charts. */

import type { ReactElement } from "react";
import type { Action } from "#worker/protocol.ts";
import type { BarDatum, XyData } from "./charts/chart-types.ts";
import type { FormProps } from "./form.tsx";
import type { Stat } from "./stat-cards.tsx";
import type { TimeSeriesData } from "./time-series.tsx";

/** Folded sections by their titles. A section's function is called only while it is open. */
export type Sections = Readonly<Record<string, () => PanelList>>;

/** Panels from top to bottom. Those of an inner list stand side by side, and `false` and `null` are left out. */
export type PanelList = readonly (OptionalPanel | OptionalPanel[])[];

export type OptionalPanel = Panel | false | null;

/** An element is for a shared part that draws its own card, such as a model's report. */
export type Panel = CardPanel | StatsPanel | TimePanel | BarsPanel | PlotPanel | ReactElement;

interface Titled {
  /** Unique in its section. */
  readonly title: string;
  readonly hint?: string;
}

/** Its parts are drawn in this order. */
export interface CardPanel extends Titled {
  readonly controls?: readonly (Control | false)[];
  /** The result of a control, which screen readers announce. */
  readonly status?: { readonly text: string; readonly isBad?: boolean } | undefined;
  readonly text?: readonly string[];
  /** Short rows whose text wraps. The first cell names its row. */
  readonly facts?: { readonly columns?: readonly string[]; readonly rows: readonly (readonly string[])[] };
  readonly table?: TableData;
  /** A shared part, such as a sequence diagram. */
  readonly diagram?: ReactElement;
  readonly form?: Omit<FormProps, "label">;
  readonly code?: string;
}

interface StatsPanel {
  readonly title: string;
  readonly stats: readonly Stat[];
}

interface TimePanel extends Titled, TimeSeriesData {
  readonly unit: string;
  /** A validation score, which gets the baselines of a user's table. */
  readonly isScore?: boolean;
}

interface BarsPanel extends Titled {
  readonly category: string;
  readonly unit: string;
  readonly bars: readonly BarDatum[];
}

/** A chart whose x axis is not time. Its labelled series get a legend and a table. */
export interface PlotPanel extends Titled {
  readonly plot: XyData;
  readonly onPick?: (dot: number) => void;
}

export type Control = { readonly label: string; readonly hint?: string } & (
  | /** A button, which is disabled while `onPress` is undefined. */
  { readonly onPress: (() => void) | undefined; readonly pressed?: boolean }
  /** A button that downloads the run in this export format. */
  | { readonly exportFormat: string }
  /** A button that chooses a file. `inputLabel` is the accessible name of its hidden input. */
  | { readonly onFile: (file: File) => void; readonly inputLabel: string; readonly accept?: string }
  /** A button that unfolds this action's form. */
  | ActionFormSpec
  /** A select that applies at once. */
  | {
      readonly value: string;
      readonly options: readonly (readonly [value: string, text: string])[];
      readonly onChange: (value: string) => void;
    }
);

export interface ActionFormSpec {
  readonly actionKind: Action["kind"];
  /** The agents or nodes to choose from, for an action that is aimed at one. */
  readonly targets?: readonly string[];
  /** What the fields hold at first, by their names, in place of the action's defaults. */
  readonly values?: Readonly<Record<string, string | number | undefined>>;
}

/** A button for each of these actions, by its kind. The form comes from the action's own declaration. */
export function listActionForms(
  labels: { readonly [Kind in Action["kind"]]?: string },
  options: Omit<ActionFormSpec, "actionKind"> = {},
): readonly Control[] {
  return Object.entries(labels).map(([kind, label]) => ({
    ...options,
    label: `${label}…`,
    actionKind: kind as Action["kind"],
  }));
}

/** `value` is the sort key. A column with numbers is aligned right. */
export interface Cell {
  readonly value: string | number | null;
  readonly text: string;
  /** Colours the text, which must say the same in words. */
  readonly isBad?: boolean;
}

type CellValue = Cell | Cell["value"];

export interface TableData {
  readonly titles: readonly string[];
  readonly rows: readonly TableRow[];
  readonly selected: string | null;
  readonly empty: string;
}

export interface TableRow {
  readonly id: string;
  readonly cells: readonly Cell[];
  readonly onSelect: () => void;
}

interface TableSpec<R> {
  readonly rows: readonly R[];
  readonly id: (row: R, index: number) => string | number;
  /** By their titles. Each is as wide as its longest text. */
  readonly columns: Readonly<Record<string, (row: R) => CellValue>>;
  /** The id of the selected row. */
  readonly selected?: string | number | null | undefined;
  readonly onSelect?: (row: R) => void;
  /** Shown when there are no rows. */
  readonly empty: string;
}

export function defineTable<R>({ rows, id, columns, selected, onSelect, empty }: TableSpec<R>): TableData {
  const readers = Object.values(columns);
  return {
    titles: Object.keys(columns),
    rows: rows.map((row, index) => ({
      id: String(id(row, index)),
      cells: readers.map((read) => toCell(read(row))),
      onSelect: () => onSelect?.(row),
    })),
    selected: selected == null ? null : String(selected),
    empty,
  };
}

function toCell(value: CellValue): Cell {
  return typeof value === "object" && value !== null ? value : { value, text: String(value ?? "–") };
}

/** A cell that sorts by the number and shows its formatted text. */
export function formatCell(value: number | null | undefined, format: (value: number) => string): Cell {
  return value == null ? toCell(null) : { value, text: format(value) };
}

export function flagCell(value: CellValue, isBad: boolean): Cell {
  return { ...toCell(value), isBad };
}
