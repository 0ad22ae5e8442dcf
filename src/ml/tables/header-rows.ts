/**
 * What stands above the first row of data becomes one row of names when a file is taken in, and a note says so:
 *
 * | above the data | read as |
 * |---|---|
 * | titles and lines of notes, also with several cells | They are skipped. |
 * | a row of units, such as `°C`, `[kg]` or `-` | It is part of the header, and the names stay as they are. |
 * | a header of two or three rows | The names are joined, as in `Morning adults`. If the lowest row names every column by itself, a row of groups above it is skipped. |
 *
 * The target and a model's columns are found by the joined name, or by that of one row. A row is data if it has a figure
 * in a column of figures, a value that its column repeats, or a word such as `pending`. A full row of distinct names
 * is joined with the next only if the target's name calls for it. `--header`, `--no-header`, `--header-line` and
 * `--data-line` turn all this off.
 *
 * @format Table files #3
 */

import type { ReaderVersion } from "../learning/index.ts";
import { nameKey } from "./cells.ts";
import { filledCount, isFigure } from "./header.ts";
import { distinctNames } from "./layout.ts";
import { type Cells, isUnit, RowKinds } from "./row-kinds.ts";

/** A header stands within so many records. */
export const TITLES_MAX = 50;
const NAME_ROWS_MAX = 3;

/** All are indices of records. Those after `lastNames`, up to `last`, hold units. */
export interface HeaderRows {
  readonly first: number;
  readonly lastNames: number;
  readonly last: number;
  readonly names: Cells;
}

/** Counts the wanted names among these. */
type Matcher = (names: Cells) => number;

export function matcherOf(wanted: readonly string[]): Matcher {
  const keys = new Set(wanted.map(nameKey).filter((key) => key !== ""));
  return (names) => new Set(names.map(nameKey).filter((key) => keys.has(key))).size;
}

/** `wanted` are names that the header is expected to have. Undefined if the records show no header. */
export function findHeaderRows(
  { records, sentences }: Top,
  wanted: readonly string[],
  reader: ReaderVersion,
): HeaderRows | undefined {
  const matches = matcherOf(wanted);
  const header = headerOf(records, matches, reader);
  if (reader >= 3 || (header !== undefined && matches(header.names) > 0)) return header;
  const end = endOfNotes(new RowKinds(records, reader), { records: records.slice(0, TITLES_MAX), sentences });
  if (end === 0 || records.slice(0, end).some((cells) => matches(cells) > 0)) return header;
  return (
    headerOf(
      records.map((cells, at) => (at < end ? [] : cells)),
      matches,
      reader,
    ) ?? header
  );
}

function headerOf(
  records: readonly Cells[],
  matches: Matcher,
  reader: ReaderVersion,
): HeaderRows | undefined {
  const top = records.slice(0, TITLES_MAX);
  // A short file may have more lines of notes than rows.
  const kinds = new RowKinds(records, reader, 1 + top.findIndex((cells) => matches(cells) > 1));
  const from = startAfterNotes(kinds, records, matches);
  const data = top.findIndex(
    (_, at) => at >= from && (kinds.isWholeRow(at) || endsTextHeader(kinds, top, at - 1, matches)),
  );
  for (let last = data - 1; last >= from; last--) {
    if (!kinds.mayBeHeader(last)) continue;
    const header = endingAt(kinds, last, matches);
    if (header === undefined || !outranksEarlier(kinds, header, from, matches)) continue;
    return top.some((cells) => matches(cells) > matches(distinctNames(header.names))) ? undefined : header;
  }
  return undefined;
}

/**
 * Whether this row ends the header of a table of text. Without figures, a row of rare words looks like names. So
 * all is data below the first row that can be the header.
 */
function endsTextHeader(kinds: RowKinds, top: readonly Cells[], at: number, matches: Matcher): boolean {
  const cells = kinds.cellsAt(at);
  if (kinds.hasFigureColumns || filledCount(cells) < 2 || cells.some((cell) => cell.endsWith(":")))
    return false;
  if (top.some((other) => matches(other) > matches(cells))) return false;
  // A header with gaps goes on only in a row that has gaps where the data has none.
  const goesOn = kinds.columns.some((column) => !column.hasGaps && !kinds.cellsAt(at + 1)[column.at]);
  const lacking = kinds.lacking(withIndexNamed(cells));
  return lacking === 0 || (2 * lacking < kinds.columns.length && !goesOn);
}

/** Notes such as `Year,2024` look like the rows of a narrow table. They end at an empty line, or at a row with the wanted names. */
function startAfterNotes(kinds: RowKinds, records: readonly Cells[], matches: Matcher): number {
  const top = records.slice(0, TITLES_MAX);
  const seeming = top.findIndex((_, at) => kinds.isWholeRow(at));
  const header = top.findIndex((cells, at) => {
    if (seeming < 0 || at <= seeming || kinds.namesOverFigures(at).length === 0) return false;
    if (kinds.lacking(cells) > 0 || !kinds.mayBeHeader(at) || kinds.hasRemarks(at)) return false;
    const above = top.slice(0, at);
    if (above.some((one) => one.map(nameKey).join() === cells.map(nameKey).join())) return false;
    const hasGap = above.some((_, index) => index > seeming && kinds.isBlank(index));
    return above.every((one) => matches(one) < matches(cells)) || (hasGap && 2 * at < records.length);
  });
  return Math.max(0, header);
}

function endingAt(kinds: RowKinds, last: number, matches: Matcher): HeaderRows | undefined {
  if (last > 0 && kinds.isUnits(last) && !kinds.hasFigures(last - 1)) {
    const above = endingAt(kinds, last - 1, matches);
    const isNamed = above !== undefined && matches(above.names) >= matches(kinds.cellsAt(last));
    // Names such as `min` and `km` look like units. Below a note, they are the header.
    const cells = kinds.cellsAt(last);
    const hasNames = kinds.lacking(cells) === 0 && cells.some((cell) => /\p{L}/u.test(cell) && !isUnit(cell));
    const isNote =
      kinds.isNote(last - 1) && (hasNames || kinds.cellsAt(last - 1).some((cell) => cell.endsWith(":")));
    const lacking = above && kinds.lacking(withIndexNamed(above.names));
    if (isNamed && lacking === 0 && (!isNote || matches(above.names) > 0)) return { ...above, last };
  }
  const header = namesEndingAt(kinds, last, matches);
  return header && 2 * kinds.lacking(header.names) < kinds.columns.length ? header : undefined;
}

/** An exported index has no name, and the header is complete without one. */
function withIndexNamed(names: Cells): Cells {
  return names.map((name, at) => name || (at === 0 ? "#" : ""));
}

function namesEndingAt(kinds: RowKinds, last: number, matches: Matcher): HeaderRows | undefined {
  const rowsFrom = (first: number): readonly Cells[] =>
    Array.from({ length: last - first + 1 }, (_, at) => kinds.cellsAt(first + at));
  const [lower, upper] = [kinds.cellsAt(last), kinds.cellsAt(last - 1)];
  const isUpperRow = (at: number): boolean =>
    filledCount(kinds.cellsAt(at).slice((kinds.columns[0]?.at ?? 0) + 1)) > 0 &&
    (!kinds.isNote(at) || matches(kinds.cellsAt(at)) > 0);
  const alone = { first: last, lastNames: last, last, names: lower };
  if (!isUpperRow(last - 1)) return alone;
  // Below a complete header, a row is data unless something shows that it is not.
  const hasGaps = kinds.columns.some(({ at }) => !lower[at]);
  const hasIndex = (hasGaps || kinds.reader >= 3) && kinds.columns[0]?.holdsLabels;
  const isUpperWhole = kinds.lacking(hasIndex ? withIndexNamed(upper) : upper) === 0;
  const isWanted = matches(lower) > matches(upper) || matches(joined([upper, lower], kinds)) > matches(upper);
  if (!isWanted && (isUpperWhole ? !kinds.isSurelyHeader(last) : kinds.hasRemarks(last)))
    return isUpperWhole || kinds.lacking(lower) > 0 ? undefined : alone;
  const lackingFrom = (first: number): number => kinds.lacking(joined(rowsFrom(first), kinds));
  let first = last - 1;
  while (
    last - first + 1 < NAME_ROWS_MAX &&
    isUpperRow(first - 1) &&
    lackingFrom(first - 1) < lackingFrom(first)
  )
    first--;
  // Rows of data that lack their figures stand below a complete header.
  if (!isWanted && kinds.lacking(kinds.cellsAt(first)) === 0 && kinds.namesOverFigures(last).length === 0)
    return undefined;
  const rows = rowsFrom(first);
  const isNeeded = isUpperWhole || lackingFrom(first) < kinds.lacking(lower);
  const names = namesOf(rows, isNeeded ? joined(rows, kinds) : lower, kinds, matches);
  return names.every((name, at) => name === (lower[at] ?? "")) ? alone : { ...alone, first, names };
}

/**
 * A group's name stands in its first column only, unless the cells were merged. It reaches to the next group, but the
 * last group ends where the names below it stop repeating, if those name every column.
 */
function joined(
  rows: readonly Cells[],
  kinds: RowKinds,
  spread: "likely" | "all" | "none" = "likely",
): Cells {
  const lowest = rows.at(-1) ?? [];
  const isLowestFull = kinds.columns.every(({ at }) => lowest[at]);
  const width = Math.max(...rows.map(({ length }) => length));
  return Array.from({ length: width }, (_, at) => {
    const name = lowest[at] ?? "";
    const repeats = lowest.filter((one) => one === name).length > 1;
    const parts = rows.map((cells, row) => {
      if (cells[at] || name === "" || spread === "none" || rows.slice(0, row).some((one) => one[at]))
        return cells[at] ?? "";
      const isInside = spread === "all" || repeats || !isLowestFull || filledCount(cells.slice(at)) > 0;
      return (
        (isInside && cells.slice(0, at).findLast((cell, left) => cell !== "" && isGroup(rows, row, left))) ||
        ""
      );
    });
    return [...new Set(parts.filter((part) => part !== ""))].join(" ");
  });
}

/** Whether a cell has another name below it. */
function isGroup(rows: readonly Cells[], row: number, at: number): boolean {
  return rows.slice(row + 1).some((cells) => cells[at] && cells[at] !== rows[row]?.[at]);
}

/** The way of naming that has most of the wanted names. A single column takes another name if that one is wanted. */
function namesOf(rows: readonly Cells[], usual: Cells, kinds: RowKinds, matches: Matcher): Cells {
  const joins = (["likely", "all", "none"] as const).map((spread) => joined(rows, kinds, spread));
  const single = rows.toReversed().map((cells) => joins[0]?.map((name, at) => cells[at] || name) ?? []);
  const ways = [...joins, ...single].filter((names) => kinds.lacking(names) <= kinds.lacking(usual));
  const names = [...ways.reduce((best, next) => (matches(next) > matches(best) ? next : best), usual)];
  for (const way of [...joins, distinctNames(rows.at(-1) ?? [])])
    for (const [at, name] of way.slice(0, names.length).entries())
      if (name !== names[at] && matches(names.with(at, name)) > matches(names)) names[at] = name;
  return names;
}

/** A complete row of names further up is the header, unless this one is set apart from it or has the wanted names. */
function outranksEarlier(kinds: RowKinds, header: HeaderRows, from: number, matches: Matcher): boolean {
  const { first, names } = header;
  const above = Array.from({ length: Math.max(0, first - from) }, (_, at) => from + at);
  const rival = above.findLast((at) => kinds.lacking(kinds.cellsAt(at)) === 0 && !kinds.hasFigures(at));
  if (rival === undefined || matches(names) > matches(kinds.cellsAt(rival))) return true;
  if (kinds.isNote(rival) && !kinds.hasRemarks(first)) return true;
  const hasRowsBetween = above.some((at) => at > rival && kinds.hasFigures(at));
  if (kinds.hasRemarks(first) || kinds.isUnits(first)) return false;
  const gap = above.findLast((at) => kinds.isBlank(at) || kinds.hasFigures(at)) ?? -1;
  return (gap > rival && kinds.isBlank(gap)) || (!hasRowsBetween && kinds.isSurelyHeader(first));
}

// Finds lines of notes that are as wide as their table, such as `Author,Ann`, by their words. This can cost a clean
// table its header, so only models and links from before reader version 3 use it.

/** The first word of a note that consists of a label and its value. */
const LABEL = new RegExp(
  `^(${`author by created exported generated printed prepared updated modified version revision source title subject report project
  study experiment file description comment note contact owner operator company client department device instrument model serial
  sensor station site location latitude longitude altitude elevation period interval unit row record licen[cs]e copyright
  autor quelle titel stand erstellt`.replace(/\s+/g, "|")})s?\\b`,
  "i",
);
/** Words for a time. They often name a column, so they label a note only beside a figure. */
const TIME_LABEL = /^(date|time|year|month|start|end|datum|jahr)\b/i;
const PLAIN_NAME = /^(\p{L}{3,}|[xy]|)$/iu;

/** A file's first records. */
export interface Top {
  readonly records: readonly Cells[];
  /** The records that a space after each comma marks as sentences. */
  readonly sentences: ReadonlySet<number>;
}

/** The index of the first record below such notes, or 0. */
function endOfNotes(kinds: RowKinds, { records, sentences }: Top): number {
  const isNote = (at: number): boolean => {
    const [label = "", value = ""] = kinds.cellsAt(at);
    return sentences.has(at) || LABEL.test(label) || (TIME_LABEL.test(label) && isFigure(value));
  };
  const wide = records.flatMap((cells, at) => (filledCount(cells) >= 2 ? at : []));
  const followsNotes = (at: number): boolean => {
    const lines = wide.filter((one) => one < at);
    const [first] = lines;
    if (first === undefined || !kinds.mayBeHeader(at) || kinds.lacking(kinds.cellsAt(at)) > 0) return false;
    const notes = lines.filter(isNote).length;
    const isApart = filledCount(kinds.cellsAt(at - 1)) < 2;
    // A single line such as `Author,Books` may as well be the header.
    const isClear = lines.length > 1 || isApart || sentences.has(first) || kinds.hasFigures(first);
    if (!kinds.hasFigureColumns)
      return isApart
        ? 2 * notes >= lines.length && isNote(first)
        : isClear && notes === lines.length && !isNote(at);
    if (kinds.columns.length > 2 || kinds.namesOverFigures(at).length === 0) return false;
    if (lines.some((one) => kinds.startsLikeRow(one))) return false;
    // Names such as `day` and `score` look like units.
    const isPlain = kinds.cellsAt(at).every((cell) => PLAIN_NAME.test(cell));
    const above = lines.at(-1) as number;
    if (kinds.isUnits(at) && !(isPlain && (isApart || isNote(above) || kinds.hasFigures(above))))
      return false;
    // A label cannot start a row of a table that starts with figures.
    if (kinds.columns[0]?.holdsFigures) return notes > 0 || kinds.isBlank(at - 1) || kinds.hasFigures(first);
    const areNotes = notes >= Math.min(2, lines.length) || kinds.hasFigures(first);
    return areNotes && !kinds.hasRemarks(at) && (isClear || !kinds.columns[0]?.holdsLabels);
  };
  return (kinds.hasFigureColumns ? wide.findLast(followsNotes) : wide.find(followsNotes)) ?? 0;
}
