import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { recordedTextOf } from "./recorded-text.ts";
import { attachmentOf } from "./reference.ts";
import { fileTextOf, skippedSheetNotes, tableTextOf } from "./table-file.ts";
import { nameWithChoice } from "./table-name.ts";

const TYPES = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/** The style 1 has the given format, or the built-in one of that number. */
function workbookOf(
  rows: string,
  { properties = "", format = 22 as string | number, merged = "", second = "" } = {},
): Uint8Array {
  const code = String(format).replace(/["<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const id = typeof format === "number" ? format : 164;
  const ranges = merged.split(" ").map((range) => `<mergeCell ref="${range}"/>`);
  const parts = {
    "xl/workbook.xml": `<workbook xmlns:r="${TYPES}">${properties}<sheets><sheet name="A" sheetId="1" r:id="s"/>${second && '<sheet name="B" sheetId="2" r:id="t"/>'}</sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="s" Type="${TYPES}/worksheet" Target="a.xml"/><Relationship Id="t" Type="${TYPES}/worksheet" Target="b.xml"/></Relationships>`,
    "xl/styles.xml": `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="${code}"/></numFmts><cellXfs><xf/><xf numFmtId="${id}"/></cellXfs></styleSheet>`,
    "xl/b.xml": `<worksheet><sheetData>${second}</sheetData></worksheet>`,
    "xl/a.xml": `<worksheet><sheetData>${rows}</sheetData><mergeCells>${ranges.join("")}</mergeCells></worksheet>`,
  };
  const entries = Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)]);
  return zipSync(Object.fromEntries(entries), { level: 0 });
}

const SMALL = workbookOf('<row r="1"><c r="A1"><v>12345</v></c></row>');

test("dates and times are exact in both date systems, and cells need no address", async () => {
  const cells = [45_292, 45_292.4375 - 1e-11, 0.75].map((serial) => `<c s="1"><v>${serial}</v></c>`).join("");
  const rows = `<row>${cells}<c/><c t="d"><v>2024-03-09T17:05:00</v></c></row>`;
  expect((await tableTextOf(workbookOf(rows))).value.text).toBe(
    "2024-01-01,2024-01-01 10:30:00,18:00:00,,2024-03-09T17:05:00\n",
  );
  expect(
    (await tableTextOf(workbookOf(rows, { properties: '<workbookPr date1904="1"/>' }))).value.text,
  ).toMatch(/^2028-01-02,2028-01-02 10:30:00,18:00:00,/);
});

/** Rows of cells, where a number that ends in `*` has the style 1. */
function rowsOf(...lines: readonly string[]): string {
  const cellOf = (cell: string): string => {
    if (cell === "") return "<c/>";
    if (cell.endsWith("*")) return `<c s="1"><v>${cell.slice(0, -1)}</v></c>`;
    return `<c${Number.isNaN(Number(cell)) ? ' t="str"' : ""}><v>${cell}</v></c>`;
  };
  return lines.map((line) => `<row>${line.split(",").map(cellOf).join("")}</row>`).join("");
}

test.each([
  [9, 0.07, "7%"],
  ["[Red]0.0%;[Blue]-0.0%", -0.0834, "-8.34%"],
  ['[=0]"-";0\\ %', 1.5, "150%"],
  ['0"%"', 8, "8%"],
  ["0.0\\%", 0.5, "0.5%"],
  ["0_%", 8, "8"],
  ["#,##0_M_M_M;#,##0_M_M_M;_(@_M_M_M", 21, "21"],
  ['0 "days";[Red]\\d0', 21, "21"],
  ['General" h"', 21, "21"],
  ["0.00E+00", 21, "21"],
  ["[$kr.-406]* #,##0", 21, "21"],
  ["yyyymmdd", 45_292, "2024-01-01"],
  ["DDMMMYYYY", 45_292.5, "2024-01-01 12:00:00"],
  ["[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", 45_292, "2024-01-01"],
  ['[$-411]ggge"年"m"月"d"日";@', 45_292, "2024-01-01"],
  ['yyyy\\-mm\\-dd"T"hhmmss.000', 45_292.5, "2024-01-01 12:00:00"],
  [31, 45_292, "2024-01-01"],
  [14, 1, "1900-01-01"],
  [14, 20_240_131, "20240131"],
  ["[$-409]h:mm\\ AM/PM;@", 45_292.75, "2024-01-01 18:00:00"],
  ["h:mm", 27.5 / 24, "27:30:00"],
  ["h:mm", -1.5 / 24, "-01:30:00"],
  ["ss.00", 70.57 / 86_400, "70.57"],
  ["[ss].00", 70.57 / 86_400, "70.57"],
  [47, 70.057 / 86_400, "00:01:10.057"],
  [22, 45_292 + 1.25 / 86_400, "2024-01-01 00:00:01.25"],
  ["[h]:mm", 76.25 / 24, "76:15:00"],
  ["[HH]:MM", -1.5 / 24, "-01:30:00"],
  ["[mm]:ss", 75.5 / 1_440, "01:15:30"],
  [46, 500 / 24, "500:00:00"],
  ["d:hh:mm", 3.5, "84:00:00"],
])("the format %s gives %d as %s", async (format, value, text) => {
  expect((await fileTextOf(workbookOf(rowsOf(`${value}*`), { format }), {})).value.text).toBe(`${text}\n`);
});

test("a column has one scale when only some of its cells are formatted as percentages", async () => {
  const rows = rowsOf("a,b", "0.1*,0.1*", "0.2*,0.2", "0.3,0.3");
  expect((await tableTextOf(workbookOf(rows, { format: 9 }))).value.text).toBe(
    "a,b\n10%,0.1\n20%,0.2\n30%,0.3\n",
  );
});

test.each([
  [9, "1.2 0.1* 0.2* 2", "120% 10% 20% 200%"],
  [9, "0.1* 0&#44;85 0.2*", "10% 85% 20%"],
  [14, "45292* 45293 45294.5*", "2024-01-01 2024-01-02 2024-01-03 12:00:00"],
  [20, "0.5* 1.25 0.25*", "12:00:00 30:00:00 06:00:00"],
  ["d:hh:mm", "3* 70*", "72:00:00 1680:00:00"],
  [22, "45292.0833333* 45292.1249999*", "2024-01-01 02:00:00 2024-01-01 03:00:00"],
])("in the format %s, the column %s has one scale, which spares its name", async (format, cells, texts) => {
  const rows = rowsOf("shop,size,2024", ...cells.split(" ").map((cell) => `north,1,${cell}`));
  const { text } = (await fileTextOf(workbookOf(rows, { format }), {})).value;
  expect(text.replaceAll("\nnorth,1,", " ")).toBe(`shop,size,2024 ${texts}\n`);
});

test("chosen lines are the sheet's rows, and a link finds their text by the file's name", async () => {
  const book = workbookOf(rowsOf("", "Two\nlines", "a,b", "How\nmany?,Why?", "1,2"));
  const lines = { header: 3, data: 5 };
  const { text } = (await tableTextOf(book, { lines })).value;
  expect(text).toBe("\n\na,b\n\n1,2\n");
  expect(
    await recordedTextOf(book, attachmentOf(nameWithChoice("a.xlsx", { lines }), text).reference, {}),
  ).toBe(text);
});

test("a link of release 0.4.0 finds the text that the formats showed", async () => {
  const book = workbookOf(rowsOf("a,b", "1.25*,2"), { format: 20 });
  const text = "a,b\n06:00:00,2\n";
  expect(await recordedTextOf(book, attachmentOf("a", text).reference, {})).toBe(text);
});

test("a merged value counts for all its cells, but a title and a footnote stay one cell", async () => {
  const rows = rowsOf("Sales", "shop,a,b", "north,1,", ",hidden,", "south,2,", "Made up");
  const { value } = await tableTextOf(workbookOf(rows, { merged: "A1:C1 A3:A4 B3:C4 B5:XFD5 A6:C6" }));
  expect(value.text).toBe("Sales,,\nshop,a,b\nnorth,1,1\nnorth,1,1\nsouth,2,2\nMade up,,\n");
  expect(value.notes).toEqual([
    'Each merged value was copied into all the cells that it spans, in the columns "shop", "a" and "b".',
  ]);
});

test("a model of release 0.3.0 gets merged cells as it did then, with a note", async () => {
  const book = workbookOf(rowsOf("shop,a", "north,1", ",2"), { merged: "A2:A3" });
  expect((await fileTextOf(book, { reader: 1 })).value).toMatchObject({
    text: "shop,a\nnorth,1\n,2\n",
    notes: [expect.stringContaining("only for its first cell")],
  });
});

test("of two tables, the sheet that has the target is read", async () => {
  const rows = Array.from({ length: 12 }, (_, row) => `${row},${2 * row}`);
  const book = workbookOf(rowsOf("price,stock", ...rows), { second: rowsOf("price,sold", ...rows) });
  const sheetFor = async (target: string) => (await tableTextOf(book, { target })).value.workbook?.sheet;
  expect([await sheetFor("sold"), await sheetFor("stock"), await sheetFor("")]).toEqual(["B", "A", "A"]);
});

test("the sheets before the one that was read are named as skipped, unless the user chose it", () => {
  const sheets = ["Cover", "Data", "Legend"];
  expect(skippedSheetNotes({ sheet: "Data", sheets }, undefined)).toEqual([
    'Skipped "Cover" and read the sheet "Data". You can choose another under Sheet.',
  ]);
  expect(skippedSheetNotes({ sheet: "Data", sheets }, "Data")).toEqual([]);
  expect(skippedSheetNotes({ sheet: "Cover", sheets }, undefined)).toEqual([]);
});

test("a link finds its text in the file, whichever release took the file in", async () => {
  const book = workbookOf(rowsOf("shop,off", ",%", "north,0.1*", ",0.2*"), { format: 9, merged: "A3:A4" });
  const found = (text: string) => recordedTextOf(book, attachmentOf("a", text).reference, {});
  for (const text of ["shop,off\n,%\nnorth,0.1\n,0.2\n", "shop,off\n\nnorth,10%\nnorth,20%\n"])
    expect(await found(text)).toBe(text);
  expect(await found("shop,off\n")).toBeUndefined();
});

/** The directory's last entry is the sheet. */
function withStatedSize(size: number): Uint8Array {
  const bytes = Buffer.from(SMALL);
  bytes.writeUInt32LE(size, bytes.lastIndexOf("PK\x01\x02") + 24);
  return bytes;
}

test.each([
  ["cut off", SMALL.subarray(0, 300), "damaged (its directory is missing or wrong)"],
  [
    "with a changed digit",
    Buffer.from(Buffer.from(SMALL).toString("latin1").replace("12345", "12346"), "latin1"),
    "checksum",
  ],
  ["too large unpacked", withStatedSize(300_000_000), "limit of 200 MB"],
  ["with a far cell", workbookOf('<row r="900000"><c r="XFD900000"><v>1</v></c></row>'), "limit of 500"],
  ["with overlapping ranges", workbookOf(rowsOf("1,2", "3,4"), { merged: "A1:B2 A1:B2" }), "overlap"],
  ["empty", workbookOf('<row r="1"><c r="A1" s="1"/></row>'), "is empty"],
  ["another zip", zipSync({ "content.xml": strToU8("<a/>") }), "not an .xlsx workbook"],
  ["old or with a password", Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0), "password"],
])("a workbook that is %s is refused", async (_, bytes, words) => {
  expect((await tableTextOf(bytes)).error).toContain(words);
});
