import { expect, test } from "vitest";
import type { FrameTask } from "#ml/learning/index.ts";
import { prefersTrees } from "./choose-model.ts";
import type { Predictor } from "./predictor.ts";

function always(value: number): Predictor {
  return {
    model: { kind: "linear", link: "identity", intercepts: [value], terms: [], rows: 1 },
    output: { task: "regression", isNonNegative: false },
  };
}

/** The trees predict 0 and the linear model 1. There are four training, four validation and four test rows. */
function choosesTrees(validation: readonly number[], others: number): boolean {
  const rest = [others, others, others, others];
  const task = {
    frame: { columns: [], y: Float64Array.from([...rest, ...validation, ...rest]) },
    train: Uint32Array.of(0, 1, 2, 3),
    validation: Uint32Array.of(4, 5, 6, 7),
    test: Uint32Array.of(8, 9, 10, 11),
  };
  return prefersTrees(task as unknown as FrameTask, always(0), always(1));
}

test("only the validation rows choose the model", () => {
  expect([choosesTrees([0, 0, 0, 0], 100), choosesTrees([1, 1, 1, 1], -100)]).toEqual([true, false]);
});

test("a lead within the standard error does not choose the trees", () => {
  expect([choosesTrees([0, 0.9, 0, 0.9], 0), choosesTrees([0.4, 0.5, 0.4, 0.5], 0)]).toEqual([false, true]);
});

test("after a cross-validation, copied rows still count, and a better ranking of rare classes outweighs a small lag", () => {
  const choose = (errorLead: number, aucLead: number, copied: readonly number[]): boolean => {
    const task = { frame: { columns: [], y: new Float64Array(4) }, train: Uint32Array.of(0, 1, 2, 3) };
    return prefersTrees(
      { ...task, copied: Uint32Array.from(copied) } as unknown as FrameTask,
      always(0),
      always(1),
      {
        errorLead: { mean: errorLead, standardError: 0.1 },
        aucLead: { mean: aucLead, standardError: 0.1 },
        note: "",
      },
    );
  };
  expect([choose(0, 0, []), choose(0, 0, [0, 1]), choose(-0.1, 0.3, []), choose(-0.3, 0.3, [])]).toEqual([
    false,
    true,
    true,
    false,
  ]);
});
