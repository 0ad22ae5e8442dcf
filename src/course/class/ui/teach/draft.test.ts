// Tests the conversion between form and question, and the messages for incomplete forms.
import { expect, test } from "vitest";
import { isRightAnswer } from "../../../questions/model/grade.ts";
import { readSheet, writeSheet } from "../../results/sheet.ts";
import { benchStore, EMPTY_BENCH, replaceDraft, salvageBench } from "./bench-store.ts";
import { draftOf, draftOfPrediction, NEW_QUESTION, questionOf, sheetOf } from "./draft.ts";

const draft = (change: object) => ({ ...NEW_QUESTION, atUs: 3e6, text: "Who leads?", ...change });

test.each([
  [{ text: " " }, "enter the question text."],
  [{ options: "n1" }, "enter at least two answers, one per line."],
  [{ kind: "number", min: "5", max: "1" }, "enter an ascending range with at most 10,000 steps."],
  [{ kind: "number", right: "many" }, "“many” is not a number."],
])("%o lacks something", (change, error) => {
  expect(questionOf(draft(change))).toEqual({ ok: false, error });
});

test("questions are asked in the order of their moments, stars mark the right answers", () => {
  const late = draft({ atUs: 9e6, kind: "number", max: "0,5", step: "0,1", right: "0,2" });
  const early = draft({ options: "n1\n* n2\n\n n3 " });
  const sheet = sheetOf({ title: " T ", questions: [late, early] });
  expect(sheet).toMatchObject({
    ok: true,
    value: {
      title: "T",
      questions: [
        { options: ["n1", "n2", "n3"], right: [1] },
        { max: 0.5, right: { value: 0.2, tolerance: 0 } },
      ],
    },
  });
});

test("“none of them” can be the correct answer, in the link and in the form", () => {
  const options = "n1\nn2\n* none of them";
  const sheet = sheetOf({ title: "T", questions: [draft({ kind: "some", options })] }).value;
  const [question] = readSheet(writeSheet(sheet)).value.questions;
  expect(writeSheet(sheet)).toMatch(/^4\./);
  expect(question.options).toEqual(["n1", "n2"]);
  expect([[], [0]].map((answer) => isRightAnswer(question, answer))).toEqual([true, false]);
  expect(draftOf(question).options).toBe(options);
  expect(questionOf(draft({ kind: "some", options: `* ${options}` })).ok).toBe(false);
  expect(questionOf(draft({ options })).value.right).toEqual([2]);
});

test("a bench with rubbish in it keeps what can be read", () => {
  expect(salvageBench([])).toEqual(EMPTY_BENCH);
  expect(salvageBench(null)).toEqual(EMPTY_BENCH);
  const stored = { ...EMPTY_BENCH, title: "Kept", questions: 7, sent: ["x", 7] };
  expect(salvageBench(stored)).toEqual({ ...EMPTY_BENCH, title: "Kept", sent: ["x"] });
});

test("a replaced draft is kept with its run, once, and an empty one is not", () => {
  const [mine, other] = ["Mine", "Other"].map((title) => ({ title, questions: [draft({ text: title })] }));
  benchStore.setState(EMPTY_BENCH);
  replaceDraft(mine, "#/empty");
  replaceDraft(other, "#/mine");
  replaceDraft(other, "#/other");
  expect(salvageBench(JSON.parse(JSON.stringify(benchStore.getState())))).toMatchObject({
    ...other,
    earlier: [{ draft: mine, hash: "#/mine" }],
  });
});

test("a chapter's question reaches a class with its options as they are shown", () => {
  const question = {
    kind: "one",
    text: "Who?",
    options: ["a", "b", "c"],
    right: [0],
    order: [2, 0, 1],
    ids: ["x", "y", "z"],
  };
  expect(questionOf(draftOfPrediction(question, { atUs: 5 })).value).toEqual({
    ...{ kind: "one", atUs: 5, text: "Who?" },
    options: ["c", "a", "b"],
    right: [1],
  });
});
