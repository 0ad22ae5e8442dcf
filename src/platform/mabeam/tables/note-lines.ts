/**
 * Finds lines of notes that are as wide as their table, such as `Author,Ann`, by their words. This can cost a clean
 * table its header, so only models and links from before reader version 3 use it.
 */

import { filledCount, isFigure } from "./header.ts";
import type { Cells, RowKinds } from "./row-kinds.ts";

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
export function endOfNotes(kinds: RowKinds, { records, sentences }: Top): number {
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
