// Text in a CSV export stays text in a spreadsheet.

import Papa from "papaparse";
import { expect, test } from "vitest";
import { type CsvField, csvTable } from "./csv.ts";

const readBack = (field: CsvField): string | undefined =>
  Papa.parse<string[]>(csvTable(["a", "b"], [[field, 1]]), { delimiter: ",", newline: "\r\n" }).data[1]?.[0];

test.each<[CsvField, string]>([
  ["=1+1", "'=1+1"],
  ["+49 170", "'+49 170"],
  ["-1 node", "'-1 node"],
  ["@Ms Lee", "'@Ms Lee"],
  [" =1", "' =1"],
  ["\t=1", "\t'=1"],
  ["a=1;=2", "a=1;'=2"],
  ['=SUM(1,"2")', `'=SUM(1,"2")`],
  ["agent=n1-a;state=ok", "agent=n1-a;state=ok"],
  [-0.5, "-0.5"],
  [undefined, ""],
])("%j is written as %j", (field, expected) => {
  expect(readBack(field)).toBe(expected);
});
