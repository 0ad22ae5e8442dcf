/** Loads a user's Python file, which defines a voting policy or an objective, as a scenario. */

import { defineObjective, type ObjectiveScenario } from "../../api/define-objective.ts";
import {
  type Call,
  type Failure,
  type Outcome,
  objectiveScenario,
  PYTHON,
  policyScenario,
  type UserFunction,
  withFileName,
} from "../../catalog/builders/user-function.ts";
import { createPrng } from "../../engine/base/index.ts";
import { whyNoEdition } from "../../engine/world/edition.ts";
import type { Scenario } from "../../engine/world/scenario.ts";
import type { UserCode } from "../../host/user-code.ts";
import type { Point } from "../../platform/mabeam/objectives/index.ts";
import { CodeError, FatalCodeError } from "../code-error.ts";
import { reportingFailures } from "../report-failures.ts";
import type { Interpreter } from "./protocol.ts";

/** What `load` in bridge.py returns. */
interface Definition {
  readonly name: UserFunction["name"];
  readonly budget: number;
  readonly edition: number | null;
  readonly problem: Omit<Parameters<typeof defineObjective>[0], "value"> | null;
}

/** Throws a `CodeError`. A call that fails later ends only its process, unless the interpreter's host fails. */
export function loadPython({ fileName, text }: UserCode, interpreter: Interpreter): Scenario {
  const source = text.replace(/\r\n?/g, "\n");
  const run = (call?: Call): Outcome => {
    const { output, ...outcome } = ask(fileName, () => interpreter(source, call));
    // Standard output belongs to the command's own report.
    if (output !== "") console.warn(output.replace(/\n$/, ""));
    return outcome;
  };
  const resultOf = (outcome: Outcome): unknown => {
    if (outcome.ok) return outcome.result;
    throw errorOf(fileName, outcome);
  };
  const { name, budget, edition, problem } = resultOf(run()) as Definition;
  const refusal = edition === null ? undefined : whyNoEdition(edition);
  if (refusal !== undefined) throw new CodeError(fileName, undefined, `PLATFORM_EDITION: ${refusal}`);
  const python = {
    name,
    language: PYTHON,
    stepBudget: budget,
    call: reportingFailures(PYTHON, fileName, run),
  };
  if (problem === null) return policyScenario(python, edition ?? undefined);
  const value = outsideProcess((call) => Number(resultOf(run(call))));
  const checked = ask(fileName, () => defineObjective({ ...{ id: "objective" }, ...problem, value })).problem;
  const scenario: ObjectiveScenario = { ...objectiveScenario(checked, python), problem: checked };
  return scenario;
}

function ask<T>(fileName: string, question: () => T): T {
  try {
    return question();
  } catch (error) {
    throw new FatalCodeError(fileName, undefined, error instanceof Error ? error.message : String(error));
  }
}

function errorOf(fileName: string, { error, line, traceback }: Failure): CodeError {
  const details = line === null ? "" : `\n${withFileName(traceback, fileName)}`;
  return new CodeError(fileName, line ?? undefined, error + details);
}

/** For `optimise`, which has no process to keep a state. */
function outsideProcess(evaluate: (call: Call) => number): (point: Point) => number {
  return (point) => {
    const seed = createPrng("python", JSON.stringify(point)).nextUint32();
    return evaluate({ input: point, state: PYTHON.noState, seed, timeUs: 0 });
  };
}
