// Class lists as chat programs and teachers really write them.
import { expect, test } from "vitest";
import type { NumberQuestion } from "../../questions/model/question.ts";
import { barsOf, readClass } from "./class-list.ts";
import { writeCode } from "./result-code.ts";
import type { Sheet } from "./sheet.ts";

const QUESTION: NumberQuestion = {
  kind: "number",
  atUs: 0,
  text: "When?",
  min: 0,
  max: 60,
  step: 1,
  unit: "s",
  right: { value: 25, tolerance: 3 },
};
const SHEET: Sheet = { title: "Overload", questions: [QUESTION, QUESTION] };

/** `#1` stands for the code of a student who answered 1. */
const read = (text: string) =>
  readClass(
    SHEET,
    text.replace(/#(\d)/g, (_, n) => writeCode(SHEET, [Number(n), 0])),
  );

test.each([
  ["Lea Großmann-Strauß: #1\nJonas Weiß: #2", "Lea Großmann-Strauß=1|Jonas Weiß=2"],
  ["=1+1: #1\r+49 170 1234567: #2\r\n@Ms Lee #3", "=1+1=1|+49 170 1234567=2|@Ms Lee=3"],
  ["Ana: #1, Ben: #2; Cem #3 and Dana #4", "Ana=1|Ben=2|Cem=3|Dana=4"],
  ["#1 #1, #2", "=1|=1|=2"],
  ["#1 Ana, #2 - Ben\n#3 (Cem Öz)\n#4\tDana", "Ana=1|Ben=2|Cem Öz=3|Dana=4"],
  ["Ana\n#1\n\nBen van Dijk:\n#2", "Ana=1|Ben van Dijk=2"],
  ["#1\nAna\n#2\nBen", "Ana=1|Ben=2"],
  [
    "10:31:22 From Ana Li to Everyone:\n\t#1\n10:32:01 From  Ben  to  Ms Lee(Direct Message) : #2",
    "Ana Li=1|Ben=2",
  ],
  ["[10:31 AM] Ana Li\nmy code is #1\nBen — Today at 10:32\n#2\nCem\n10:33\n#3", "Ana Li=1|Ben=2|Cem=3"],
  ["[10:31] Ana\n#1 Thanks\n[10:32] Ben: Hi #2", "Ana=1|Ben=2"],
  ["Ana, [26.12.2026 10:31]\n#1", "Ana=1"],
  [
    "\u200E[26/12/2026, 10:31:22] ~ Ana: here it is: #1\n12/26/26, 10:32\u202FAM - Ben: Ben: #2",
    "Ana=1|Ben=2",
  ],
  ['"Ana","#1"\n1. Ben: #2\n- Cem: `#3`\nName: Dana, Code: #4', "Ana=1|Ben=2|Cem=3|Dana=4"],
  [
    "李雷: #1\nİpek Şahin #2\nMaria de los Ángeles Fernández-Villaverde García: #3",
    "李雷=1|İpek Şahin=2|Maria de los Ángeles Fernández-Villaverde García=3",
  ],
])("%j", (text, expected) => {
  const { students, misread } = read(text);
  expect(students.map(({ name, answers }) => `${name}=${answers[0]}`).join("|")).toBe(expected);
  expect(misread).toEqual([]);
});

test.each([
  "26.12.26, 10:31 - Ana: #1\n26.12.26, 10:35 - Ana: #1",
  "[10:31] Ana\n#1\n[10:35] Ana\n#1",
  "Ana: #1 #1",
  "Ana: #1\nana #1",
])("a code sent twice counts once: %j", (text) => {
  expect(read(text)).toMatchObject({ students: [{ name: "Ana" }], repeated: 1, misread: [] });
});

test("a damaged code beside a whole one is listed with its name", () => {
  const short = writeCode(SHEET, [1, 0]).slice(0, -5);
  const { students, misread } = read(`Ana: ${short}, Ben: #2`);
  expect(students).toMatchObject([{ name: "Ben" }]);
  expect(misread).toEqual([
    { line: 1, text: `Ana: ${short}`, why: expect.stringContaining("the end is missing") },
  ]);
});

test("the ticked bar holds the right answers and no others", () => {
  const bars = barsOf(QUESTION, [21, 22, 28, 29, 34]);
  expect(bars.filter(({ isRight }) => isRight)).toEqual([{ label: "22 – 28", count: 2, isRight: true }]);
  expect(bars.reduce((sum, { count }) => sum + count, 0)).toBe(5);
});
