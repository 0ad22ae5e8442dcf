import { expect, it } from "vitest";
import { copyCell } from "./predict-csv.ts";

it.each([
  ...["+49 30 12340", "+1 (555) 010-0199 x12", "+49-30-12340", "+49 (0)30/12340", "+33.1.23.45.67.89"],
  ...[
    "-2 kg",
    "-2kg",
    "-5 °C",
    "-3.5 m/s",
    "+2 m2",
    "-3 дня",
    "-2\u00a0kg",
    "-1 234 €",
    "-$5",
    "-1.5e-3",
    "-8%",
  ],
  ...["-1:30", " -7", "-", "++", "+/-", "a=b", "+49 30 1; +49 30 2", "x\t-2 kg"],
])("copies %j unchanged", (cell) => {
  expect(copyCell(cell)).toBe(cell);
});

it.each([
  ...["=1+1", "-2+3", "+A1", "-A1", "-2*A1", "-2-A1", "+2/A1", "-2e5/A1", "-2%-A1", "+1-SUM(A1)", "@SUM(A1)"],
  ...["-2 kg+A1", "-2&A1", "-cmd|' /C calc'!A0", "-2 cmd|x!A0", "--A1", " =1", "＝1", "+(A1)"],
])("keeps %j from being a formula", (cell) => {
  expect(copyCell(cell)).toBe(`'${cell}`);
});

it("quotes what needs it, and guards a formula after another separator", () => {
  expect(["-2,5 kg", "-2 kg;=A1", "+1\n=A1"].map(copyCell)).toEqual([
    '"-2,5 kg"',
    "-2 kg;'=A1",
    '"+1\n\'=A1"',
  ]);
});
