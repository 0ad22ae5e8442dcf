/** Writes a scenario's summary for people: one fact a line, lists of records as tables, times in seconds. */

import type { PlatformFeature } from "#mabeam/platform/index.ts";
import { type ModelReport, reportLines, scoreLines } from "#ml/scoring/index.ts";
import { withTuningTables } from "./summary-tuning.ts";

const ROWS_MAX = 20;
/** A table wraps its lists to stay within this width, but not into columns narrower than the minimum. */
const TABLE_WIDTH_MAX = 116;
const LIST_WIDTH_MIN = 20;
const COMPACT = { width: 100, rows: 4 } as const;
const INDENT = "  ";

type Fields = Readonly<Record<string, unknown>>;

export function summaryLines(summary: unknown): string[] {
  // What JSON leaves out or converts is left out or converted here too.
  const json: unknown = JSON.parse(JSON.stringify(summary) ?? "null");
  if (!isRecord(json)) return entryLines("summary", json);
  const plain = withTuningTables(json);
  const { data, report } = resultsIn(plain);
  if (data?.metric === undefined && !report) return recordLines(plain);
  const rest = recordLines(withoutReports(plain) as Fields);
  return report ? [...reportLines(report), "", ...rest] : rest;
}

/**
 * A section in a few lines: its plain fields run on, each nested record starts a line, and a list keeps its last rows.
 * `keys` chooses and renames the fields of the section, or of its rows.
 */
export function compactLines(name: string, section: unknown, keys?: PlatformFeature["keyResults"]): string[] {
  const labels = keys?.map((key) => (typeof key === "string" ? ([key, key] as const) : key));
  const chosen = (record: Fields): Fields => {
    const present = labels?.filter(([key]) => key in record);
    return present
      ? Object.fromEntries(present.map(([key, label, scale = 1]) => [label, scaled(record[key], scale)]))
      : record;
  };
  if (isInline(section)) return entryLines(name, section);
  if (Array.isArray(section)) {
    const cut = section.length > COMPACT.rows ? `, the last ${COMPACT.rows} of ${section.length}` : "";
    return entryLines(labelOf(name) + cut, section.slice(-COMPACT.rows).map(chosen));
  }
  const fields = Object.entries(chosen(section as Fields)).filter(
    ([, value]) => [value ?? []].flat().length > 0,
  );
  const plain = fields.flatMap(([key, value]) =>
    isInline(value) ? `${labelOf(key)} ${inline(key, value)}` : [],
  );
  const nested = fields.flatMap(([key, value]) => (isInline(value) ? [] : compactLines(key, value)));
  return [
    ...wrappedLines(labelOf(name), fields.length === 0 ? ["none"] : plain),
    ...nested.map((line) => INDENT + line),
  ];
}

/** Converts the sections' metrics that have a factor among these `keyResults`, which are times in ns or µs, to ms. */
export function withReadableTimes(summary: object, keys: NonNullable<PlatformFeature["keyResults"]>): Fields {
  const convert = ([name, value]: [string, unknown]): [string, unknown] => {
    const [, , scale = 1] = keys.filter((key) => typeof key !== "string").find(([id]) => id === name) ?? [];
    return scale === 1 ? [name, value] : [`${name} (ms)`, scaled(value, scale)];
  };
  return Object.fromEntries(
    Object.entries(summary).map(([name, section]) => [
      name,
      isRecord(section) ? Object.fromEntries(Object.entries(section).map(convert)) : section,
    ]),
  );
}

function scaled(value: unknown, factor: number): unknown {
  if (typeof value === "number") return value * factor;
  if (factor === 1 || !isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, scaled(field, factor)]));
}

/** "title: a, b, c", continued on indented lines. */
export function wrappedLines(title: string, items: readonly string[]): string[] {
  const lines = wrappedAtCommas(`${title}: ${items.join(", ")}`.trimEnd(), COMPACT.width - INDENT.length);
  return lines.map((line, at) => (at === 0 ? line : INDENT + line));
}

/** The fields that a run on a user's table has. */
interface TableSummary {
  readonly data?: { readonly metric?: string; readonly notes: readonly string[] };
  readonly report?: ModelReport | null;
}

/** A feature's section may hold the report on a model of its own. */
function resultsIn(summary: Fields): TableSummary {
  const report = [...Object.values(summary), summary]
    .map((section) => (isRecord(section) ? section["report"] : undefined))
    .find(isReport);
  return { ...summary, report: report ?? null };
}

function isReport(value: unknown): value is ModelReport {
  return isRecord(value) && "verdict" in value && "confusion" in value;
}

/** The score and the notes, for a run on a table whose full summary was not asked for. */
export function tableResultLines(summary: unknown): string[] {
  const { data, report } = resultsIn(isRecord(summary) ? summary : {});
  if (report) return scoreLines(report);
  return [
    "There is no model to report on yet.",
    ...(data?.notes ?? []).map((note) => `Note: ${printable(note)}`),
  ];
}

/** Reports have a text of their own. */
function withoutReports(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutReports);
  if (!isRecord(value)) return value;
  const kept = Object.entries(value).filter(
    ([key, field]) => key !== "report" || !(field === null || isReport(field)),
  );
  return Object.fromEntries(kept.map(([key, field]) => [key, withoutReports(field)]));
}

function recordLines(record: Fields): string[] {
  return Object.entries(record).flatMap(([key, value]) => entryLines(key, value));
}

function entryLines(key: string, value: unknown): string[] {
  const label = labelOf(key);
  if (isInline(value)) return [`${label}: ${inline(key, value)}`];
  const lines = Array.isArray(value) ? listLines(key, value) : nestedLines(value as Fields);
  // The fields below have names of their own, so their values are not converted.
  const unit = isMicroseconds(key) && [value].flat().some(isRecord) ? " (µs)" : "";
  return [`${label}${unit}:`, ...lines.map((line) => INDENT + line)];
}

/** Rows by name, such as the variables, are a table too. */
function nestedLines(record: Fields): string[] {
  const rows = Object.entries(record);
  const shapes = new Set(rows.map(([, row]) => (isRow(row) ? Object.keys(row).join() : undefined)));
  if (rows.length < 2 || shapes.size > 1 || shapes.has(undefined)) return recordLines(record);
  return tableLines(rows.map(([name, row]) => ({ "": name, ...(row as Fields) })));
}

function isRow(value: unknown): value is Fields {
  return isRecord(value) && Object.values(value).every(isInline);
}

function listLines(key: string, items: readonly unknown[]): string[] {
  const shown = items.slice(0, ROWS_MAX);
  const lines = shown.every(isRow) ? tableLines(shown) : shown.flatMap((item) => itemLines(key, item));
  return items.length > ROWS_MAX ? [...lines, moreText(items.length)] : lines;
}

function itemLines(key: string, item: unknown): string[] {
  if (isInline(item)) return [`- ${inline(key, item)}`];
  const lines = Array.isArray(item) ? listLines(key, item) : recordLines(item as Fields);
  return lines.map((line, i) => (i === 0 ? "- " : INDENT) + line);
}

function tableLines(records: readonly Fields[]): string[] {
  const keys = [...new Set(records.flatMap(Object.keys))];
  for (let listWidth = TABLE_WIDTH_MAX; ; listWidth--) {
    const rows = [keys.map(labelOf), ...records.flatMap((record) => rowLines(keys, record, listWidth))];
    const widths = keys.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
    const lines = rows.map((row) =>
      row
        .map((cell, i) => cell.padEnd(widths[i] ?? 0))
        .join("  ")
        .trimEnd(),
    );
    if (listWidth === LIST_WIDTH_MIN || lines.every(({ length }) => length <= TABLE_WIDTH_MAX)) return lines;
  }
}

/** The cells of each line that a record takes. */
function rowLines(keys: readonly string[], record: Fields, listWidth: number): string[][] {
  const cells = keys.map((key) => {
    const text = inline(key, record[key]);
    return Array.isArray(record[key]) ? wrappedAtCommas(text, listWidth) : [text];
  });
  const height = Math.max(1, ...cells.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) => cells.map((cell) => cell[line] ?? ""));
}

function wrappedAtCommas(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const item of text.split(/(?<=,) /)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + item.length <= width)
      lines[lines.length - 1] = `${last} ${item}`;
    else lines.push(item);
  }
  return lines;
}

/** A scalar, an empty record, or a list of scalars none of which is a sentence. */
function isInline(value: unknown): boolean {
  if (!Array.isArray(value)) return !isRecord(value) || Object.keys(value).length === 0;
  return value.every((item) =>
    typeof item === "string" ? item.length < 40 : item === null || typeof item !== "object",
  );
}

function inline(key: string, value: unknown): string {
  if (Array.isArray(value) && value.length > 0) {
    const texts = value.slice(0, ROWS_MAX).map((item) => inline(key, item));
    return [...texts, ...(value.length > ROWS_MAX ? [moreText(value.length)] : [])].join(", ");
  }
  if (typeof value === "string" && value !== "") return printable(value);
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "number") return "none";
  return isMicroseconds(key) ? `${rounded(value / 1e6, 7)} s` : rounded(value, 4);
}

function rounded(value: number, digits: number): string {
  return String(Math.abs(value) >= 10 ** digits ? Math.round(value) : Number(value.toPrecision(digits)));
}

/** `firedAtUs` becomes "fired at". Keys in any other style are names, and stay as they are. */
function labelOf(key: string): string {
  if (/^(r|[a-z]+R)2$/.test(key)) return `${key.slice(0, -2)} R²`.trimStart();
  if (!/^[a-z][a-z\d]*(?:[A-Z][a-z\d]+)+$/.test(key)) return printable(key);
  const name = isMicroseconds(key) ? key.slice(0, -2) : key;
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/** Control characters in a user's text must not reach the terminal. */
export function printable(text: string): string {
  return text.replace(/\p{Cc}/gu, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function moreText(count: number): string {
  return `… and ${count - ROWS_MAX} more (--json lists all)`;
}

function isMicroseconds(key: string): boolean {
  return /^[a-z][A-Za-z\d]*[a-z\d]Us$/.test(key);
}

function isRecord(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
