/**
 * Rewrites a file that is being taken in, so that the reader finds a plain table in it. Runs never come here: a text
 * that is already attached to one is read as it always was.
 *
 * Invariants: a file that needs nothing is returned unchanged, so it keeps its hash, and every row stays on its line.
 */

import Papa from "papaparse";
import { normaliseText, pluralize } from "#beam/base/index.ts";
import { READER_VERSION, type ReaderVersion } from "../learning/index.ts";
import { quoted } from "./cells.ts";
import type { Tidied } from "./chosen-lines.ts";
import { mayNeedSeconds, withDurationsInSeconds } from "./durations.ts";
import { filledCount, isFigure } from "./header.ts";
import { findHeaderRows, type HeaderRows, matcherOf, TITLES_MAX } from "./header-rows.ts";
import { findLayout, SAMPLE_LENGTH_MAX, sampleOf, splitSample } from "./layout.ts";
import { countRows, sizeProblem } from "./read-table.ts";
import { RowKinds } from "./row-kinds.ts";

const EXAMPLES_MAX = 4;
/** Fewer rows are too few to train on. */
const TABLE_ROWS_MIN = 10;

/** `hasHeader` is `yes`, `no` or `auto`. */
export function tidyTable(
  given: string,
  target: string,
  hasHeader: string,
  reader: ReaderVersion = READER_VERSION,
): Tidied {
  const tidied = hasHeader === "auto" ? tidyHeader(given, [target], reader) : { text: given, notes: [] };
  if (!mayNeedSeconds(tidied.text)) return tidied;
  const whole = normaliseText(tidied.text);
  const layout = findLayout(whole, hasHeader);
  // The reader refuses a table that is too large, so rewriting it would only delay the message.
  if (layout === undefined || sizeProblem(countRows(whole, layout), layout.names.length) !== undefined)
    return tidied;
  const { text, columns } = withDurationsInSeconds(whole, layout, reader);
  if (columns.length === 0) return tidied;
  const note = `Durations are read in seconds: ${columns.join(", ")}.`;
  return { text, notes: [...tidied.notes, note] };
}

/** The layout and the first records of a text's table. Undefined without a table, and for one that is too wide. */
function startOf(text: string) {
  const sample = sampleOf(normaliseText(text.slice(0, SAMPLE_LENGTH_MAX)));
  const layout = findLayout(sample, "auto");
  if (layout === undefined || sizeProblem(0, layout.names.length) !== undefined) return undefined;
  const { delimiter } = layout;
  const raw = Papa.parse<string[]>(sample, { delimiter, newline: "\n", preview: TITLES_MAX }).data;
  const spaced = raw.flatMap((cells, at) =>
    cells.length > 1 && cells.slice(1).every((cell) => /^ \S/.test(cell)) ? at : [],
  );
  // Some programs write a space after every delimiter.
  const sentences = new Set(2 * spaced.length < raw.length ? spaced : []);
  return { layout, raw, sentences, records: splitSample(sample, delimiter).records };
}

/** Removes the quotes from each of the first lines on which a quoted cell starts that is not closed properly. */
function withoutStrayQuotes(given: string): { readonly text: string; readonly lastLine: number } | undefined {
  const sample = sampleOf(normaliseText(given.slice(0, SAMPLE_LENGTH_MAX)));
  const delimiter = sample.includes('"') && findLayout(sample.replaceAll('"', ""), "auto")?.delimiter;
  if (!delimiter) return undefined;
  const lines = sample.split("\n");
  let lastLine = -1;
  for (;;) {
    const text = lines.join("\n");
    const { index } = Papa.parse(text, { delimiter, newline: "\n", preview: TITLES_MAX }).errors[0] ?? {};
    const line = text.slice(0, index).split("\n").length - 1;
    if (index === undefined || line <= lastLine || line >= TITLES_MAX)
      return lastLine < 0 ? undefined : { text: text + normaliseText(given).slice(sample.length), lastLine };
    lines[line] = lines[line]?.replaceAll('"', "") ?? "";
    lastLine = line;
  }
}

/** Leaves one row of names, and empty lines in place of notes and further header rows. `given` may be only a file's start. */
export function tidyHeader(given: string, wanted: readonly string[], reader: ReaderVersion): Tidied {
  const { text: source = given, lastLine: strayLine = -1 } = withoutStrayQuotes(given) ?? {};
  const start = startOf(source);
  const header = start && findHeaderRows(start, wanted, reader);
  if (start === undefined || header === undefined) return { text: given, notes: [] };
  const { first, last, names } = header;
  const { delimiter, skipped } = start.layout;
  if (first === last && first <= skipped && strayLine < 0) return { text: given, notes: [] };
  // The number of lines before each record.
  const lines = [0];
  for (const cells of start.raw) lines.push((lines.at(-1) as number) + cells.join("").split("\n").length);
  const [above = 0, end = 0] = [lines[first], lines[last + 1]];
  // A stray quote is harmless only in a note. In the table, the reader reports it.
  if (strayLine >= above) return { text: given, notes: [] };
  const text = normaliseText(source);
  const rest = text.slice(text.split("\n", end).join("\n").length);
  const line = Papa.unparse([names.map((name) => name.replace(/\s+/g, " "))], { delimiter });
  return {
    text: "\n".repeat(above) + line + "\n".repeat(end - above - 1) + rest,
    notes: notesOf(header, start.records, lines),
  };
}

/** The reader itself reports the lines above the table. */
function notesOf(
  { first, lastNames, last, names }: HeaderRows,
  records: readonly (readonly string[])[],
  lines: readonly number[],
): readonly string[] {
  const span = (from: number, to: number): string => {
    const [start, end] = [(lines[from] as number) + 1, lines[to + 1] as number];
    return start === end ? `line ${start}` : `lines ${start} to ${end}`;
  };
  const examples = (cells: readonly string[] = []): string =>
    [...new Set(cells)]
      .filter((cell) => cell !== "")
      .slice(0, EXAMPLES_MAX)
      .map(quoted)
      .join(", ");
  const units = records[last]?.filter((cell, at) => cell !== records[lastNames]?.[at]);
  return [
    lastNames > first &&
      `Read as a header of ${pluralize(lastNames - first + 1, "row")}: ${span(first, lastNames)}, with names such as ${examples(names)}.`,
    last > lastNames && `Skipped as a row of units: ${span(lastNames + 1, last)}, with ${examples(units)}.`,
  ].filter((note) => note !== false);
}

interface SheetFit {
  readonly names: readonly string[];
  /** The index of the first record below the header. */
  readonly firstRow: number;
  /** How many of the wanted names it has. */
  readonly matches: number;
  /** It has too few rows to train on, or it is a legend: a list of distinct texts without a wanted name. */
  readonly isCover: boolean;
}

export function sheetFitOf(
  text: string,
  wanted: readonly string[],
  reader: ReaderVersion = READER_VERSION,
): SheetFit {
  const start = startOf(text);
  if (start === undefined) return { names: [], firstRow: 0, matches: 0, isCover: true };
  const { layout, records } = start;
  const header = findHeaderRows(start, wanted, reader);
  const firstRow = header === undefined ? layout.skipped + Number(layout.header !== null) : header.last + 1;
  const rows = records.slice(firstRow).filter((cells) => filledCount(cells) >= 2);
  const { columns } = new RowKinds(records, reader);
  const labels = rows.map((cells) => cells[columns[0]?.at ?? 0] ?? "");
  const isList = columns.length <= 3 && new Set(labels).size === labels.length && !labels.some(isFigure);
  const names = header?.names ?? layout.names;
  const matches = matcherOf(wanted)(names);
  const isLegend = matches === 0 && isList && columns.every((one) => !one.holdsFigures && one.holdsLabels);
  return { names, firstRow, matches, isCover: rows.length < TABLE_ROWS_MIN || isLegend };
}
