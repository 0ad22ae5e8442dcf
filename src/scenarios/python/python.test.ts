// @module-tag slow
// With functions written in TypeScript; src/api/user-code/python/python.long.test.ts has those in Python.
import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { readStudy } from "../studies/index.ts";
import { readCallTotals } from "./model/call-log.ts";
import { PYTHON } from "./model/contract.ts";
import { objectiveScenario } from "./scenarios/objective.ts";
import { createPythonView } from "./view/python-view.ts";

const SPACE = [{ name: "x", type: "float", low: 0, high: 1 }];
const FAILURE = { ok: false, steps: 3, error: "ValueError: no", line: 2, traceback: "Traceback …" };

function after(untilUs, id, options = {}) {
  const run = openRun(id, 1, options);
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  return run;
}

function failingWhen(fails) {
  const problem = { id: "test", space: SPACE, direction: "maximize", optimum: undefined, value: () => 0 };
  const call = ({ input, state }) =>
    fails(input.x) ? FAILURE : { ok: true, steps: 1, result: input.x, state: `${state}.` };
  return {
    scenario: objectiveScenario(problem, { name: "objective", language: PYTHON, stepBudget: 10, call }),
  };
}

test("agents vote through the function, each with its own state", () => {
  const run = after(8_000_000, "python-policy");
  const { rows } = createPythonView().render(run).python;
  expect(new Set(rows.map(({ caller }) => caller)).size).toBeGreaterThan(1);
  for (const { caller, stateAfter, atUs } of rows)
    expect(Number(stateAfter)).toBe(rows.filter((row) => row.caller === caller && row.atUs <= atUs).length);
  expect(run.checks.firstViolation).toBeUndefined();
});

test("a failed call ends its worker, whose successor has no state, and the study goes on", () => {
  const run = after(
    6_000_000,
    "python-objective",
    failingWhen((x) => x < 0.2),
  );
  const rows = createPythonView().render(run).python.rows.toReversed();
  const failed = rows.find(({ isFailure }) => isFailure);
  const next = rows.find(({ caller, atUs }) => caller === failed.caller && atUs > failed.atUs);
  expect(next.pid).not.toBe(failed.pid);
  expect(next.stateBefore).toBe("None");
  expect(
    readStudy(run.world.nodes).trials.filter(({ state }) => state === "complete").length,
  ).toBeGreaterThan(25);
  expect(run.checks.firstViolation).toBeUndefined();
});

test("a function that always fails breaks an invariant, and its traceback outlives the workers' supervisor", () => {
  const run = after(
    10_000_000,
    "python-objective",
    failingWhen(() => true),
  );
  expect(run.checks.firstViolation).toMatchObject({
    checker: "python_calls_succeed",
    text: "6 calls in a row failed, the last at line 2 with ValueError: no",
  });
  run.goOn();
  run.advance(10_000_000, Number.POSITIVE_INFINITY);
  expect(readCallTotals(run.world.nodes)).toMatchObject({
    failures: 33,
    lastFailure: { traceback: "Traceback …" },
  });
});

test("the checker finds the seeded bug", () => {
  const run = after(2_000_000, "python-objective", { defects: ["python_state_dropped"] });
  expect(run.checks.firstViolation?.checker).toBe("python_state_carried_over");
});
