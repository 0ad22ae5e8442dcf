// An answer is graded in the unit of its question, and is stored by its options' ids.
import { expect, test } from "vitest";
import { gradeAnswer } from "./grade.ts";
import { readGuess, writeGuess } from "./guess.ts";
import { describeRightAnswer } from "./question.ts";

const scale = { text: "?", min: 0, max: 600, step: 10, unit: "ms" };
const number = { ...scale, kind: "number", right: { value: 211, tolerance: 30 } };
const some = { kind: "some", text: "?", options: ["A", "B", "C"], right: [1, 2] };
const x = { title: "x", values: [1, 2, 4] };
const curve = { ...scale, kind: "curve", x, right: { heights: [90, 50, 20], tolerance: 10 } };

test("the grade of a number is how much too high it is, and right within the tolerance", () => {
  expect(gradeAnswer(number, 400)).toEqual({ isRight: false, error: 189 });
  expect(gradeAnswer(number, 190)).toEqual({ isRight: true, error: -21 });
});

test("the grade of a set counts what is missing as well as what is too much", () => {
  expect(gradeAnswer(some, [0, 1])).toEqual({ isRight: false, error: 2 });
  expect(gradeAnswer({ ...some, right: [], isNoneRight: true }, [])).toEqual({ isRight: true, error: 0 });
});

test("the grade of a curve is the mean distance", () => {
  expect(gradeAnswer(curve, [100, 50, 0])).toEqual({ isRight: true, error: 10 });
});

test("there is no grade without an answer, or without a right one", () => {
  expect(gradeAnswer(number, null)).toBeNull();
  expect(gradeAnswer({ ...number, right: null }, 3)).toBeNull();
  expect(gradeAnswer({ ...some, right: [] }, [0])).toBeNull();
});

test("a guess names its options by their ids, or else by their indices", () => {
  const named = { ...some, ids: ["n1", "n2", "n3"] };
  expect([writeGuess(some, [0, 2]), writeGuess(named, [0, 2])]).toEqual(["0!2", "n1!n3"]);
  expect(["n1!n3", "", "0", undefined].map((text) => readGuess(named, text))).toEqual([
    [0, 2],
    [],
    null,
    null,
  ]);
  expect(["n2", "", "n1!n2"].map((text) => readGuess({ ...named, kind: "one" }, text))).toEqual([
    1,
    null,
    null,
  ]);
});

test("the right answer is written in words", () => {
  expect([number, some, curve].map(describeRightAnswer)).toEqual(["211 ms", "B, C", "90, 50, 20 ms"]);
});
