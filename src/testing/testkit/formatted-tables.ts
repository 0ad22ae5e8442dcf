/** Generated CSV files with dates, units and long tails, and what the preprocessing makes of each of their rows. */

import * as fc from "fast-check";
import Papa from "papaparse";
import { writeOnnx } from "#analysis/exports/onnx.ts";
import type { FrameTask } from "#ml/learning/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { encodeFrameRow, type MessyTable, type Probe } from "./messy-tables.ts";

const ROWS = 40;

/** Y, M, D, N (the month's name), h, i and s are filled in. */
const DATE_FORMATS = [
  ...["Y-M-D", "Y/M/D h:i", "Y-M-DTh:i:sZ", "Y-M-D h:i:s.250+02:00", "YMD", "YMDThis", "Y-M", "M/Y"],
  ...["D.M.Y", "D/M/Y", "M/D/Y", "M-D-y h:i", "D N Y", "D-N-y", "N D, Y", "Wed, D N Y h:i GMT", "Y N D"],
  ...["h:i", "h:i:s", "M:i PM", "N Dth Y at M am"],
];
const MONTH_NAMES = "Jan février März Apr mayo June Jul août Sept Oktober Nov diciembre".split(" ");
/** X is the number. */
const UNIT_FORMATS = [
  ["€XM", "€XK", "€X", "-$X bn", "X million USD"],
  ["X m2", "X m²", "X sq. ft", "X ft^2", "X acres"],
  ["Xkg", "X g", "X lbs", "X"],
  ["X min", "X hours", "X s"],
  ["X °C"],
  ["Xst", "Xnd", "Xth"],
  ["X GB", "X MiB"],
];

function column<T>(cell: fc.Arbitrary<T>): fc.Arbitrary<(T | string)[]> {
  const gap = fc.constantFrom("", "NA", " ? ");
  return fc.array(fc.oneof({ arbitrary: cell, weight: 12 }, gap), { minLength: ROWS, maxLength: ROWS });
}

const dates = fc.constantFrom(...DATE_FORMATS).chain((format) =>
  column(
    fc.integer({ min: -3e7, max: 2e9 }).map((seconds) => {
      const [Y = "", M, D, h, i, s] = new Date(1_000 * seconds).toISOString().split(/\D/);
      const fields = { Y, y: Y.slice(2), M, D, N: MONTH_NAMES[Number(M) - 1], h, i, s };
      return format.replace(/GMT|PM|th|[YyMDNhis]/g, (key) => fields[key as keyof typeof fields] ?? key);
    }),
  ),
);

const quantities = fc
  .constantFrom(...UNIT_FORMATS)
  .chain((formats) =>
    column(
      fc
        .tuple(fc.constantFrom(...formats), fc.nat(99_999))
        .map(([format, hundredths]) => format.replace("X", String(hundredths / 100))),
    ),
  );

const longTail = column(
  fc.tuple(fc.integer({ min: -3, max: 9 }), fc.nat(6)).map(([digit, power]) => digit * 10 ** power),
);

export const formattedTables: fc.Arbitrary<MessyTable> = fc
  .tuple(dates, quantities, longTail)
  .map(formattedTable);

/** The reader skips a row with a single value as a footnote, so a filler keeps the rows in which all three columns have a gap. */
export function formattedTable(columns: readonly (readonly unknown[])[]): MessyTable {
  const rows = Array.from({ length: ROWS }, (_, row) => [...columns.map((cells) => cells[row]), row, "x"]);
  const csv = Papa.unparse([["when", "size", "tail", "row", "filler"], ...rows], { newline: "\n" });
  return { csv, delimiter: ",", types: "", decimal: "auto" };
}

/** Of the network's inputs and of the frame, for a file whose column `row` counts from 0. Undefined if the reader refuses it. */
export function probesOf({
  csv,
  types,
  decimal,
}: MessyTable): Record<"network" | "frame", Probe> | undefined {
  const settings = { target: "row", types, decimal, splitSeed: 1 };
  const task = readTableTask(new TextEncoder().encode(csv), settings);
  if (!task.ok) return undefined;
  const { preprocessing, frameTask } = task.value;
  const { frame } = frameTask;
  const probe = (rowOf: (row: number) => readonly number[], extra: { frameTask?: FrameTask }): Probe => {
    const rows = Array.from({ length: frame.rows }, (_, row) => rowOf(row));
    const target = { kind: "classification", name: "row", classes: rowOf(0).map((_, i) => `${i}`) } as const;
    const model = { source: "", layers: [], preprocessing, target, metrics: {}, ...extra };
    const features = rows.flat().map((value) => value + 0);
    return { onnx: writeOnnx({ ...model, classScores: "probabilities" }, {}), features };
  };
  return {
    network: probe((row) => encodeFrameRow(preprocessing, frameTask, row), {}),
    frame: probe((row) => frame.columns.map(({ values }) => values[row] as number), { frameTask }),
  };
}
