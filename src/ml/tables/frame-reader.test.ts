// @module-tag slow
/** Reading a new file by a frame's schema. */

import { describe, expect, it } from "vitest";
import { csvOf, frameTaskOfCsv } from "#testing/testkit/csv-tables.ts";
import type { FrameSchema } from "../learning/index.ts";
import { FrameReader } from "./frame-reader.ts";
import type { NewFileOptions } from "./new-layout.ts";

const ROWS = 230;
const CSV = csvOf("id,Body Mass,city,price,day,y", ROWS, (row, pick) => [
  `r${row}`,
  row % 11 === 5 ? "NA" : `${1 + pick(9)}.${row % 2 === 0 ? 125 : 5}`,
  ["Zürich", "New York", "Köln"][pick(3)] ?? "",
  `€${pick(90)}.5${row % 3 === 0 ? "M" : "K"}`,
  `2024-0${1 + pick(9)}-${10 + pick(18)}`,
  pick(2),
]);
const TASK = frameTaskOfCsv(CSV);
const SCHEMA: FrameSchema = JSON.parse(JSON.stringify(TASK.schema));
const EXPECTED = Array.from({ length: ROWS }, (_, row) =>
  TASK.frame.columns.map(({ values }) => values[row]),
);

function read(file: string | Uint8Array, size = 997, options: NewFileOptions = {}, schema = SCHEMA) {
  const bytes = typeof file === "string" ? new TextEncoder().encode(file) : file;
  const reader = new FrameReader(schema, options);
  const results = [];
  for (let at = 0; at < bytes.length && results.at(-1)?.ok !== false; at += size)
    results.push(reader.push(bytes.subarray(at, at + size)));
  const batches = [...results, reader.end()].map((result) => {
    if (!result.ok) throw new Error(result.error);
    return result.value;
  });
  return {
    header: batches.at(-1)?.header,
    cells: batches.flatMap(({ cells }) => cells),
    values: batches.flatMap(({ values }) => [...values]),
    ...reader.findings(),
  };
}

const withCells = (change: (cells: string[]) => string[], csv = CSV): string =>
  csv.replace(/.+/g, (line) => change(line.split(",")).join());
const BODY = CSV.replace(/.*\n/, "");

describe("a new file", () => {
  it.each<[string, string | Uint8Array, string?]>([
    ["no change", CSV],
    ["reversed columns and no target", withCells((cells) => cells.reverse().slice(1))],
    [
      "other spellings and padding",
      withCells((cells) => cells.map((cell) => ` ${cell.toUpperCase()}`)).replace("Y M", "Y_M"),
    ],
    ["semicolons and decimal commas", CSV.replaceAll(",", ";").replaceAll(".", ",")],
    ["European dates", CSV.replace(/2024-(\d\d)-(\d\d)/g, "$2/$1/2024")],
    ["quoted line breaks and CRLF", CSV.replace(/^r(\d+)/gm, '"r,\n""$1"""').replaceAll("\n", "\r\n")],
    ["UTF-16", new Uint8Array(Buffer.from(`\uFEFF${CSV}`, "utf16le")), "utf-16le"],
    ["Windows-1252", new Uint8Array(Buffer.from(CSV.replaceAll("€", "\x80"), "latin1")), "windows-1252"],
    ["titles, totals and a footnote", `Sales, by city\n\n${CSV}\n,,,,,\nTotal,9,,,,\nSource: us,,,,,\n`],
    ["trailing delimiters", withCells((cells) => [...cells, ""])],
    ["no header", BODY],
    ["no header and no target", withCells((cells) => cells.slice(0, -1), BODY)],
    ["only the used columns, without a header", withCells((cells) => cells.slice(1, -1), BODY)],
  ])("gives the training rows with %s, in chunks of any size", (_, file, encoding) => {
    for (const size of [7, 100_000]) {
      const { values, unseenCategories, unreadableCells } = read(file, size, { encoding });
      expect(values.join()).toBe(EXPECTED.join());
      expect([...unseenCategories, ...unreadableCells]).toEqual([]);
    }
  });

  it("reports what it cannot use, and keeps every row as it was written", () => {
    const found = read('note,CITY,price,Body Mass,day\n"a\nb", Oslo,€1.2B\n,Oslo,cheap\n,Köln,\nc,Rome\n');
    expect(found).toMatchObject({
      header: ["note", "CITY", "price", "Body Mass", "day"],
      cells: [
        ["a\nb", " Oslo", "€1.2B"],
        ["", "Oslo", "cheap"],
        ["", "Köln", ""],
        ["c", "Rome", ""],
      ].map((cells) => [...cells, "", ""]),
      unseenCategories: [{ column: "city", count: 3, firstLine: 2, examples: ["Oslo", "Rome"] }],
      unreadableCells: [{ column: "price", count: 1, firstLine: 4, examples: ["cheap"] }],
    });
    expect(found.values.filter((value) => !Number.isNaN(value))).toEqual([1.2e9, expect.any(Number)]);
    expect(found.notes).toHaveLength(2);
  });

  it("may have one column, one row, or none", () => {
    const ofPrice = { ...SCHEMA, columns: SCHEMA.columns.filter(({ source }) => source === "price") };
    expect(read("price\n€2K\n5\n", 997, {}, ofPrice).values).toEqual([2_000, 5]);
    expect(read(BODY.replace(/\n.*/s, "")).values).toEqual(EXPECTED[0]);
    expect(read("price\n", 997, {}, ofPrice)).toMatchObject({ header: ["price"], rows: 0 });
  });

  it("may have an empty column, one new category in all rows, new ones in a few rows, or one readable cell at the very end", () => {
    const few = CSV.split("\n").slice(0, 6).join("\n");
    expect(read(few.replace(/Zürich|New York|Köln/g, (_, at) => `town ${at}`)).rows).toBe(5);
    expect(read(CSV.replace(/€[^,]*/g, "")).rows).toBe(ROWS);
    expect(read(CSV.replace(/Zürich|New York|Köln/g, "Oslo")).rows).toBe(ROWS);
    expect(read(`${CSV.replace(/€[^,]*/g, "dear")}\nr,1.5,Köln,3,2024-01-01,0`).rows).toBe(ROWS + 1);
  });

  it("has a header if the user says so", () => {
    const { schema } = frameTaskOfCsv(BODY, { target: "column_6" });
    expect(read(BODY, 997, { header: "yes" }, schema).rows).toBe(ROWS - 1);
    expect(read(CSV, 997, { header: "no" }).rows).toBe(ROWS + 1);
  });

  it("may have a header where training had none", () => {
    const { schema } = frameTaskOfCsv(BODY, { target: "column_6" });
    expect(read(CSV, 997, {}, schema).values).toEqual(read(BODY, 997, {}, schema).values);
  });

  it("yields rows before it ends", () => {
    const reader = new FrameReader(SCHEMA);
    reader.push(`${CSV}\n`);
    expect(reader.push("r,1.5,Köln,3,2024-01-01,0\nr,2")).toMatchObject({ value: { cells: { length: 1 } } });
  });

  it.each([
    ["", "the file is empty"],
    [`${CSV}\n\0`, "line 232: this is not text in UTF-8"],
    [CSV.replace("city", "town"), 'lacks the column "city", which the model uses'],
    [withCells((cells) => cells.slice(0, 3)), 'lacks the columns "day", "price"'],
    [CSV.replace(/2024-0(\d)-(\d\d)/g, "45$1$2"), 'column "day", but no cell there is a readable date'],
    [
      CSV.replace(/€[^,]*/g, (_, at) => (at % 2 ? "dear" : "")),
      '"price", but no cell there is a readable number',
    ],
    [
      CSV.replace(/Zürich|New York|Köln/g, (name) => name[0]),
      '"city", but no cell there is a category that it knows',
    ],
    [`a,b,c,d,e,f\n${BODY}`, 'found none of the model\'s columns, which are "Body Mass"'],
    [`${CSV}\nr,1,2,3,4,5,6`, "line 232 has more cells than the 6 of the header"],
    [`${CSV}\nr,"1,2\n3`, "line 232: a quoted cell is not closed"],
  ])("is refused with its cause (%#)", (file, message) => {
    expect(() => read(file)).toThrow(message);
  });
});
