import { expect, test } from "vitest";
import { knownAnswer } from "./known-answer.ts";

const options = ["a", "b", "c"].map((id) => ({ id, text: { en: `option ${id}` } }));
const answerOf = (kind, figure) =>
  knownAnswer({ gates: [{ kind, figure: "x", options }], figures: { x: { unit: "", ...figure } } });

test("a lesson's question is answered on paper by its option, its number or its range", () => {
  expect(answerOf("choice", { band: { is: "b" } })).toBe("option b");
  expect(answerOf("pick", { band: { is: ["a", "c"] } })).toBe("option a, option c");
  expect(answerOf("number", { band: [3, 3] })).toBe("3");
  expect(answerOf("number", { unit: "ms", band: [1, 40], mean: { band: [4, 9] } })).toBe(
    "Between 4 and 9 ms",
  );
  expect(answerOf("curve", { band: [0, 1] })).toBeUndefined();
});
