// A teacher's explanations: in the link, in the order of a student's steps, and beside codes that were made without them.
import { expect, test } from "vitest";
import { readCode, writeCode } from "../../results/result-code.ts";
import { readSheet, writeSheet } from "../../results/sheet.ts";
import { nextStep } from "./class-panel.tsx";
import { draftOf, NEW_QUESTION, sheetOf } from "./draft.ts";

const asked = (atUs, more = {}) => ({ ...NEW_QUESTION, atUs, text: "Who?", options: "* n1\nn2", ...more });
const sheetWith = (...questions) => sheetOf({ title: "T", questions }).value;

test("an explanation survives the link and the form, whatever it contains", () => {
  const explanation = "Quorum: 3/5; *not* n2~n4 <b>\n\n100% _sure_";
  const sheet = sheetWith(asked(1e6, { explanation, explainAtUs: 2_500_000 }), asked(4e6));
  expect(sheet.questions[0]).toMatchObject({ explanation, explainAtUs: 2_500_000 });
  expect(readSheet(writeSheet(sheet))).toEqual({ ok: true, value: sheet });
  expect(sheetWith(...sheet.questions.map(draftOf))).toEqual(sheet);
});

test("only a sheet with an explanation needs the newer format", () => {
  expect(writeSheet(sheetWith(asked(0, { explanation: " " })))).toMatch(/^1\./);
  expect(writeSheet(sheetWith(asked(0, { explanation: "Why" })))).toMatch(/^3\./);
});

test("an explanation never comes before its question", () => {
  const { questions } = sheetWith(asked(5e6, { explanation: "Why", explainAtUs: 1e6 }));
  expect(questions[0].explainAtUs).toBe(8e6);
});

test("codes from before an explanation was added still read", () => {
  const code = writeCode(sheetWith(asked(0)), [1]);
  const explained = sheetWith(asked(0, { explanation: "Why" }));
  expect(writeCode(explained, [1])).toBe(code);
  expect(readCode(explained, code.split("-"))).toMatchObject({ ok: true });
});

test("steps follow the run's time, and within a moment the order of their questions", () => {
  const explainedAt = (explainAtUs) => ({ explanation: "Why", explainAtUs });
  const sheet = sheetWith(asked(0, explainedAt(9)), asked(0, explainedAt(2)), asked(2), asked(5));
  const work = { done: 0, explained: [] };
  const met = [];
  for (let step = nextStep(sheet, work); step !== undefined; step = nextStep(sheet, work)) {
    met.push(`${step.kind} ${step.place} at ${step.atUs}`);
    if (step.kind === "question") work.done++;
    else work.explained.push(step.place);
  }
  expect(met).toEqual([
    ...["question 0 at 0", "question 1 at 0", "explanation 1 at 2"],
    ...["question 2 at 2", "question 3 at 5", "explanation 0 at 9"],
  ]);
});

test("questions that share a moment are all asked before one of them is explained there", () => {
  const sheet = sheetWith(asked(2, { explanation: "Why", explainAtUs: 2 }), asked(2));
  expect(nextStep(sheet, { done: 1 })).toMatchObject({ kind: "question", place: 1 });
});
