import { expect, test } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import { roundMachine } from "./machine.ts";

const machine = roundMachine({ name: "rounds", initial: "start", settings: { rule: "mean", share: 1 } });

function applyAll(...commands: readonly (readonly Term[])[]) {
  let state = machine.initial;
  const steps = commands.map((command, at) => {
    const applied = machine.apply(state, { index: at + 1, term: 1, command: ["rounds", ...command] });
    state = applied.state;
    return applied;
  });
  return {
    state,
    answers: steps.map(({ answer }) => answer),
    notices: steps.flatMap(({ notices }) => notices),
  };
}

test("of two leaders' outcomes for one step, only the first counts", () => {
  const { state, answers, notices } = applyAll(["advance", 0, "old leader"], ["advance", 0, "new leader"]);
  expect(state).toMatchObject({ step: 1, value: "old leader" });
  expect(answers).toEqual(["ok", "refused"]);
  expect(notices).toEqual([["rounds", state]]);
});

test("a step cannot be skipped", () => {
  const { state, answers } = applyAll(["advance", 1, "early"], ["advance", 0, "a"], ["advance", 1, "b"]);
  expect(answers).toEqual(["refused", "ok", "ok"]);
  expect(state).toMatchObject({ step: 2, value: "b" });
});

test("a change of settings keeps the step and the other settings", () => {
  const { state } = applyAll(["configure", { rule: "median" }], ["advance", 0, "a"]);
  expect(state).toEqual({ step: 1, value: "a", settings: { rule: "median", share: 1 } });
});
