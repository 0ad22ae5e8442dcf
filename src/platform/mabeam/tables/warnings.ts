/**
 * **Warnings** name what makes a score look better or less certain than it is: repeated rows, an identifier in use, a
 * class with 70% of the rows or ten times the rows of another, and classes with fewer than ten rows.
 *
 * @format Preprocessing
 */

import type { Frame } from "../learning/index.ts";
import { quoted } from "./cells.ts";
import { roleOf } from "./identifiers.ts";
import { leakNotes } from "./leaks.ts";
import type { Repeats } from "./repeats.ts";
import type { Selection } from "./selection.ts";
import { numberReader } from "./values.ts";

const IMBALANCED_SHARE = 0.7;
/** The largest class over the smallest. */
const IMBALANCED_RATIO = 10;
const RARE_ROWS = 10;
const CLASSES_LISTED = 5;

/** What the split does with repeated rows. One by time or by group follows its column alone. */
type CopyRule = "together" | "apart" | "by column";

export function warningsOf(
  selection: Selection,
  frame: Frame,
  repeats: Repeats,
  copyRule: CopyRule,
): readonly string[] {
  const { table, target } = selection;
  return [
    ...(frame.rows < table.rows ? [`Rows left out for having no target: ${table.rows - frame.rows}.`] : []),
    ...(target.type === "category" ? balanceNotes(selection) : []),
    ...(copyRule === "by column" ? [] : repeatNotes(repeats, frame.rows, copyRule === "together")),
    ...leakNotes(frame, repeats.firstOf),
  ];
}

function balanceNotes({ strata, classes, rows }: Selection): readonly string[] {
  const sizes = strata.map(([, { length }]) => length);
  const [largest, smallest] = [Math.max(...sizes), Math.min(...sizes)];
  const isImbalanced = largest >= IMBALANCED_SHARE * rows.length || largest >= IMBALANCED_RATIO * smallest;
  // 99.8% must not read as a perfect score.
  const percent = Math.min(99, Math.round((100 * largest) / rows.length));
  const share = largest > 0.99 * rows.length ? "over 99" : percent;
  const rare = strata.flatMap(([, { length }], k) =>
    length < RARE_ROWS ? `${quoted(classes[k] ?? "")} (${length})` : [],
  );
  const more = rare.length > CLASSES_LISTED ? ` and ${rare.length - CLASSES_LISTED} more` : "";
  return [
    isImbalanced && `The classes are imbalanced: always predicting the largest scores ${share}%.`,
    rare.length > 0 &&
      `Classes with too few rows for a reliable score: ${rare.slice(0, CLASSES_LISTED).join(", ")}${more}.`,
  ].filter((note) => note !== false);
}

function repeatNotes(
  { count, copies }: Repeats,
  rows: number,
  areCopiesTogether: boolean,
): readonly string[] {
  const repeat = (some: number): string =>
    `${some} of ${rows} rows ${some === 1 ? "repeats" : "repeat"} the inputs of an earlier row`;
  const consequence = areCopiesTogether
    ? "repeated rows are kept in one split"
    : "scores may be too high, unless preprocessing=extended keeps them in one split";
  return [
    copies > 0 && `${repeat(copies)}; ${consequence}.`,
    count > copies &&
      `${copies > 0 ? "Another " : ""}${repeat(count - copies)}, as is usual with few distinct values; they are split like any others, so scores are too high if they are copies.`,
  ].filter((note) => note !== false);
}

/** For the identifiers that basic preprocessing takes for numbers. */
export function identifierNotes({ features, table }: Selection): readonly string[] {
  return features
    .filter(({ type, detected }) => type === "number" && detected === "number")
    .filter(
      ({ column, decimal }) =>
        roleOf(column, numberReader(column, decimal), table.hasHeader) === "identifier",
    )
    .map(
      ({ column }) =>
        `${column.name} looks like an identifier but is used as a number; ignore it, or set preprocessing=extended.`,
    );
}
