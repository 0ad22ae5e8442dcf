import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { tableTextOf } from "./table-file.ts";

const TYPES = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/** The style 1 is a date with a time. */
function workbookOf(rows: string, properties = ""): Uint8Array {
  const parts = {
    "xl/workbook.xml": `<workbook xmlns:r="${TYPES}">${properties}<sheets><sheet name="A" sheetId="1" r:id="s"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="s" Type="${TYPES}/worksheet" Target="a.xml"/></Relationships>`,
    "xl/styles.xml": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
    "xl/a.xml": `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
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
  expect((await tableTextOf(workbookOf(rows, '<workbookPr date1904="1"/>'))).value.text).toMatch(
    /^2028-01-02,2028-01-02 10:30:00,18:00:00,/,
  );
});

/** The directory's last entry is the sheet. */
function withStatedSize(size: number): Uint8Array {
  const bytes = Buffer.from(SMALL);
  bytes.writeUInt32LE(size, bytes.lastIndexOf("PK\x01\x02") + 24);
  return bytes;
}

test.each([
  ["cut off", SMALL.subarray(0, 300), "damaged (its end is missing)"],
  [
    "with a changed digit",
    Buffer.from(Buffer.from(SMALL).toString("latin1").replace("12345", "12346"), "latin1"),
    "checksum",
  ],
  ["too large unpacked", withStatedSize(300_000_000), "limit of 200 MB"],
  ["with a far cell", workbookOf('<row r="900000"><c r="XFD900000"><v>1</v></c></row>'), "limit of 500"],
  ["empty", workbookOf('<row r="1"><c r="A1" s="1"/></row>'), "is empty"],
  ["another zip", zipSync({ "content.xml": strToU8("<a/>") }), "not an .xlsx workbook"],
  ["old or with a password", Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0), "password"],
])("a workbook that is %s is refused", async (_, bytes, words) => {
  expect((await tableTextOf(bytes)).error).toContain(words);
});
