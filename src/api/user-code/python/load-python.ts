/**
 * A Python file defines `vote(ballot, state)` or `objective(point, state)`, and runs on CPython 3.14 in Pyodide.
 *
 * | function | input | result |
 * |---|---|---|
 * | `vote` | `agent`, `proposer`, `changes` (each with `variable`, `from` and `to`), `default_decision`, and `loss` (`current`, `proposed` and `margin`; `None` if it could not be measured) | `"accept"`, `"reject"`, `"abstain"`, or `{"decision": …, "reason": …}` |
 * | `objective` | a value for each active parameter of `SPACE`, a list of dicts as in `defineObjective`; `NAME`, `DIRECTION` and `OPTIMUM` are optional | a number |
 *
 * The function returns `(result, state)`. The state is `None` after a start or restart, and always in `optimise`. It
 * may hold `None`, `bool`, `int`, `float`, `str`, `list`, `tuple`, `set` and `dict`, up to 100,000 characters of
 * `repr`. Each call starts from the memory as it was after the file's top level, so import there.
 *
 * An exception, a wrong result or an exhausted step budget makes the calling process exit. More than five failures in
 * a row on a node break the invariant `python_calls_succeed`.
 *
 * | your code uses | what happens |
 * |---|---|
 * | a long loop or recursion | It is stopped after 100,000 lines in `vote`, 1 million in `objective` and 5 million at the top level, without running `except` or `finally`. `STEP_BUDGET` sets another limit for a call. |
 * | one long operation, such as `sum(range(10**12))` | A [timeout](docs/reference/limits.md#your-code) stops the whole run. |
 * | `random`, `os.urandom`, `uuid` | They are seeded for each call. The order of a `set`, `hash` and `id` repeat too. |
 * | `time`, `datetime` | They give virtual time in UTC, which stands still during a call. `time.sleep` is an error. |
 * | files, sockets, `js`, `pyodide`, `ctypes`, `asyncio`, threads | They raise an exception. |
 * | `print` | It writes to the browser's console or to standard error, up to 4,000 characters a call. |
 *
 * These rules prevent accidents, and do not confine hostile code. `os.stat` reports the host's times. Recursion
 * through C code, such as `functools.cache`, can overflow the stack at a depth that depends on the host. Step counts
 * are hashed, so another version of Pyodide may give other hashes.
 *
 * @reference api Python
 */

import { createPrng } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import {
  type Call,
  type Failure,
  type Outcome,
  objectiveScenario,
  PYTHON,
  policyScenario,
  type UserFunction,
  withFileName,
} from "#catalog/builders/user-function.ts";
import type { Point } from "#ml/samplers/index.ts";
import type { UserCode } from "#worker/user-code.ts";
import { defineObjective, type ObjectiveScenario } from "../../define-objective.ts";
import { CodeError, FatalCodeError } from "../code-error.ts";
import { reportingFailures } from "../report-failures.ts";
import type { Interpreter } from "./protocol.ts";

/** What `load` in bridge.py returns. */
interface Definition {
  readonly name: UserFunction["name"];
  readonly budget: number;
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
  const { name, budget, problem } = resultOf(run()) as Definition;
  const python = {
    name,
    language: PYTHON,
    stepBudget: budget,
    call: reportingFailures(PYTHON, fileName, run),
  };
  if (problem === null) return policyScenario(python);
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
