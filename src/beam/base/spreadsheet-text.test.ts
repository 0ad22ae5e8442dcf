// No cell becomes a formula, and ordinary cells are left alone.
import { expect, test } from "vitest";
import { spreadsheetText, tabSeparated } from "./spreadsheet-text.ts";

test.each(["=1+1", "@Ms Lee", "+49 170 1234567", "-1 node", " =A1", '"=1+1"', "＝1", "-1+1"])(
  "%s stays text",
  (cell) => {
    expect(spreadsheetText(cell)).toBe(`'${cell}`);
  },
);

test.each(["Jürgen", "-3", "-0.5", "left, middle", "a=b", ""])("“%s” is unchanged", (cell) => {
  expect(spreadsheetText(cell)).toBe(cell);
});

test("a tab or line break in a cell starts no other cell", () => {
  expect(tabSeparated([["a\t=1", "b\r=2"], ["\t=3"]])).toBe("a =1\tb =2\n' =3");
});
