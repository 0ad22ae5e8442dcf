// A prediction is graded in the unit of its figure.
import { describe, expect, it } from "vitest";
import { grade } from "./grade.ts";
import type { CurveGate, NumberGate, PickGate } from "./lesson.ts";

const question = { en: "?", de: "?" };
const number: NumberGate = {
  kind: "number",
  figure: "wait",
  question,
  min: 0,
  max: 600,
  step: 10,
  tolerance: 30,
};
const pick: PickGate = {
  ...{ kind: "pick", figure: "writers", question },
  options: ["n1", "n2", "n3"].map((id) => ({ id, text: { en: id, de: id } })),
};
const curve: CurveGate = {
  ...{ kind: "curve", figure: "loss", question, min: 0, max: 100, step: 5, tolerance: 10 },
  x: { title: question, values: [1, 2, 4] },
};

describe("a grade", () => {
  it("of a number is how much too high it is, and right within the tolerance", () => {
    expect(grade(number, 400, 211)).toEqual({ isRight: false, error: 189 });
    expect(grade(number, 190, 211)).toEqual({ isRight: true, error: -21 });
  });

  it("of a set counts what is missing as well as what is too much", () => {
    expect(grade(pick, ["n1", "n2"], ["n2", "n3"])).toEqual({ isRight: false, error: 2 });
    expect(grade(pick, [], [])).toEqual({ isRight: true, error: 0 });
  });

  it("of a curve is the mean distance", () => {
    expect(grade(curve, [100, 50, 0], [90, 50, 20])).toEqual({ isRight: true, error: 10 });
  });
});
