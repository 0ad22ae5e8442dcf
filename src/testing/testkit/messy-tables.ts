/** Generated CSV files in every spelling that the reader accepts, and what training makes of each of their rows. */

import * as fc from "fast-check";
import Papa from "papaparse";
import { writeOnnx } from "#analysis/exports/onnx.ts";
import type { Bytes } from "#analysis/exports/protobuf.ts";
import { mistake } from "#beam/base/index.ts";
import type { FrameTask, Preprocessing } from "#ml/learning/index.ts";
import { readTable, readTableTask } from "#ml/tables/index.ts";

export interface MessyTable {
  readonly csv: string;
  readonly delimiter: string;
  readonly types: string;
  readonly decimal: string;
}

const ROWS = 30;
const oneOf = <T>(...values: readonly T[]): fc.Arbitrary<T> => fc.constantFrom(...values);

/** The default `na_values` of `pandas.read_csv`. */
export const PANDAS_MISSING = [
  ...["", "#N/A", "#N/A N/A", "#NA", "-1.#IND", "-1.#QNAN", "-NaN", "-nan", "1.#IND", "1.#QNAN"],
  ...["<NA>", "N/A", "NA", "NULL", "NaN", "None", "n/a", "nan", "null"],
];
const INFINITIES = ["inf", "-inf", "+Inf", "Infinity", "-INFINITY"];
const MARKERS = ["?", "-", "–", "--", ".", " ", "n.a.", "NaT", "nil", "Missing", "\\N", "#DIV/0!", "NONE"];
const WORDS = [
  ...[
    "gold",
    "New York",
    "Österreich",
    "İzmir",
    "Straße",
    "ΟΔΟΣ",
    "東京",
    "ｆｕｌｌ",
    "a.b",
    "axb",
    "C++",
    "(x)",
  ],
  ...['5"', "it's", "'tis'", "[a-z]*", "a|b", "back\\slash", "<=50K", "Inc", "3+", "nan.", "true", "😀"],
];
const NAMES = [
  "size",
  " Body  Mass (g) ",
  "Größe",
  "size",
  "SIZE",
  "",
  "%",
  "label",
  "2024",
  "a.1",
  "a",
  "a",
];

const missing = fc.oneof(oneOf(...PANDAS_MISSING), oneOf(...INFINITIES), oneOf(...MARKERS));

function padded(cell: fc.Arbitrary<string>): fc.Arbitrary<string> {
  const space = oneOf("", "", " ", "   ", "\t", "\u00a0", "\u3000");
  const wrap = oneOf<(text: string) => string>(
    ...[String, String, String],
    (text) => `"${text}"`,
    (text) => `="${text}"`,
    (text) => `'${text}`,
  );
  return fc.tuple(space, wrap, cell, space).map(([left, around, text, right]) => left + around(text) + right);
}

function respelled(word: string): fc.Arbitrary<string> {
  const variants = [word.toUpperCase(), word.toLowerCase(), word.normalize("NFD"), `${word}.`];
  return oneOf(word, word, word.replace(" ", "  "), ...variants);
}

/** In hundredths. */
function spelled(cents: number, decimal: string): fc.Arbitrary<string> {
  const [point, group] = decimal === "point" ? [".", ","] : [",", "."];
  const whole = String(Math.floor(Math.abs(cents) / 100));
  const fraction = cents % 100 === 0 ? "" : point + String(Math.abs(cents) % 100).padStart(2, "0");
  const grouped = (by: string): string => whole.replace(/\B(?=(\d{3})+$)/g, by) + fraction;
  const [plain, sign] = [whole + fraction, cents < 0 ? "-" : ""];
  return oneOf(
    ...[plain, `00${plain}`, `${plain}%`, `$${grouped(group)}`, `${grouped(" ")} €`, grouped("’")].map(
      (one) => sign + one,
    ),
    ...[`${cents}e-2`, sign + grouped(group), sign + plain + (fraction === "" ? `${point}000` : "0")],
    ...(cents < 0 ? [`(${plain})`, `${plain}-`, `−${plain}`] : [`+${plain}`]),
  );
}

/** The cells of a column, and the type to give it. */
function columnKinds(decimal: string): fc.Arbitrary<readonly [fc.Arbitrary<string>, string]> {
  const cents = fc.oneof(fc.integer({ min: -200_000, max: 900_000 }), oneOf(0, 100, 100_000, 123_400));
  const plain = cents.map((one) => String(one / 100).replace(".", decimal === "point" ? "." : ","));
  const number = cents.chain((one) => spelled(one, decimal));
  const code = oneOf(0, 100, 150, -200, 100_000).chain((one) => spelled(one, decimal));
  const mostly = (usual: fc.Arbitrary<string>, rare: fc.Arbitrary<string>): fc.Arbitrary<string> =>
    fc.oneof({ arbitrary: usual, weight: 4 }, rare);
  const words = fc
    .subarray(WORDS, { minLength: 2, maxLength: 5 })
    .map((some) => oneOf(...some).chain(respelled));
  const pandasMissing = oneOf(...PANDAS_MISSING, ...INFINITIES);
  return fc.oneof(
    oneOf<readonly [fc.Arbitrary<string>, string]>(
      [mostly(plain, pandasMissing), "number"],
      [padded(mostly(number, missing)), "number"],
      [mostly(plain, oneOf("unknown", "1e200", "true")), "number"],
      [mostly(oneOf("1", "2.0", "007", "-3"), pandasMissing), "category"],
      [padded(mostly(code, missing)), "category"],
      [mostly(oneOf("TRUE", "false", "True", "FALSE"), oneOf("", "NA")), "category"],
    ),
    // Whatever the decimal separator, pandas reads this as floats, so the infinities reach the graph.
    oneOf("number", "category").map(
      (type) => [mostly(oneOf("1", "2", "30"), oneOf(...INFINITIES)), type] as const,
    ),
    words.map((word) => [padded(mostly(word, missing)), "category"] as const),
    words.map((word) => [padded(fc.oneof(word, code, missing)), "category"] as const),
  );
}

/** The last two columns are a row number, which is the target, and a filler that keeps every row from being skipped. */
export const messyTables: fc.Arbitrary<MessyTable> = fc
  .record({ decimal: oneOf("point", "comma"), delimiter: oneOf(",", ";", "\t") })
  .chain(({ decimal, delimiter }) => {
    const column = columnKinds(decimal).chain(([cell, type]) =>
      fc.record({
        name: oneOf(...NAMES),
        type: fc.constant(type),
        cells: fc.array(cell, { minLength: ROWS, maxLength: ROWS }),
      }),
    );
    return fc.array(column, { minLength: 1, maxLength: 4 }).map((columns) => {
      const header = [...columns.map(({ name }) => name), "row", "filler"];
      const rows = Array.from({ length: ROWS }, (_, row) => [
        ...columns.map(({ cells }) => cells[row]),
        row,
        "x",
      ]);
      const csv = `${Papa.unparse([header, ...rows], { delimiter, newline: "\n" })}\n`;
      return { csv, delimiter, decimal, types: typesOf(csv, columns) };
    });
  });

function typesOf(csv: string, columns: readonly { readonly type: string }[]): string {
  const table = readTable(csv);
  if (!table.ok) throw new Error(table.error);
  return columns.map(({ type }, i) => `${table.value.columns[i]?.name}:${type}`).join();
}

export interface Probe {
  /** A model without layers, whose output `probabilities` is therefore its encoded inputs. */
  readonly onnx: Bytes;
  /** The network's inputs, row after row in the order of the file. */
  readonly features: readonly number[];
}

/** The network's inputs for a row of the frame, encoded as a request would be. */
export function encodeFrameRow(
  { columns, encodeRow }: Preprocessing,
  task: FrameTask,
  row: number,
): readonly number[] {
  const values = task.rawRow(row);
  const result = encodeRow(
    columns.map(({ name, date }) => values[task.columns.indexOf(date?.source ?? name)] ?? null),
  );
  return result.ok ? [...result.value.features] : mistake(result.error);
}

/**
 * For a file whose column `row` counts from 0. Undefined if the reader refuses it. The expected inputs come from the network's
 * datasets, and only those of the other rows, such as the test rows, are encoded here.
 */
export function probeOf({ csv, types, decimal }: MessyTable): Probe | undefined {
  const task = readTableTask(new TextEncoder().encode(csv), { target: "row", types, decimal, splitSeed: 1 });
  if (!task.ok) return undefined;
  const { train, heldOut, preprocessing, frameTask } = task.value;
  const rows: number[][] = [];
  for (const { features, featureCount, targets = [], target } of [train, heldOut])
    for (const [i, score] of targets.entries())
      if (target?.kind === "regression")
        rows[Math.round(target.mean + score * target.deviation)] = [
          ...features.subarray(i * featureCount, (i + 1) * featureCount),
        ];
  const classes = Array.from({ length: train.featureCount }, (_, i) => `${i}`);
  const target = { kind: "classification", name: "row", classes } as const;
  const model = {
    source: "",
    layers: [],
    classScores: "probabilities",
    preprocessing,
    target,
    metrics: {},
  } as const;
  const all = Array.from(
    frameTask.frame.y,
    (row, at) => rows[row] ?? encodeFrameRow(preprocessing, frameTask, at),
  );
  return { onnx: writeOnnx(model, {}), features: all.flat() };
}
