/** Validation of a search space, so that a mistake in it is reported by name and never becomes a NaN in a trial. */

import { mistake } from "#beam/base/index.ts";
import { gridSize, onGrid } from "./grid.ts";
import type { Parameter, Space, Value } from "./parameter.ts";

/**
 * Parameters of a search space. CMA-ES keeps a matrix of this size squared, and factors it for every generation.
 * @limit Your code
 */
const PARAMETERS_MAX = 1_000;

/** Spaces are immutable and are used for every point, so each is checked once. */
const valid = new WeakSet<Space>();

/** Throws an error that names the first invalid parameter and its problem. */
export function checkSpace(space: Space): void {
  if (valid.has(space)) return;
  if (space.length > PARAMETERS_MAX)
    mistake(`invalid search space: it has ${space.length} parameters; the limit is ${PARAMETERS_MAX}`);
  const earlier = new Map<string, Parameter>();
  for (const parameter of space) {
    const problem =
      nameProblem(parameter, earlier) ?? rangeProblem(parameter) ?? conditionProblem(parameter, earlier);
    if (problem !== undefined) mistake(`invalid search space: parameter "${parameter.name}" ${problem}`);
    earlier.set(parameter.name, parameter);
  }
  valid.add(space);
}

type Earlier = ReadonlyMap<string, Parameter>;

function nameProblem({ name }: Parameter, earlier: Earlier): string | undefined {
  if (typeof name !== "string" || name === "") return "has no name";
  return earlier.has(name) ? "is defined twice" : undefined;
}

function rangeProblem(parameter: Parameter): string | undefined {
  if (parameter.type === "choice")
    return Array.isArray(parameter.choices) && parameter.choices.length > 0 ? undefined : "has no choices";
  const { type, low, high, log, step } = parameter;
  if (type !== "float" && type !== "int") return `needs the type "float", "int" or "choice", got "${type}"`;
  if (step !== undefined && !(step > 0 && Number.isFinite(step))) return `needs step > 0, got ${step}`;
  if (step !== undefined && log) return "cannot have both a step and a log scale";
  if (type === "int" && !Number.isInteger(step ?? 1)) return `needs an integer step, got ${step}`;
  const got = `got ${low} to ${high}`;
  if (!Number.isFinite(high - low)) return `needs a finite range, ${got}`;
  if (low > high) return `needs low <= high, ${got}`;
  if (type === "int" && !(Number.isInteger(low) && Number.isInteger(high)))
    return `needs integer bounds, ${got}`;
  if (step !== undefined && !Number.isSafeInteger(gridSize(parameter)))
    return `has a step too small for its range, ${step}`;
  return log && low <= 0 ? `needs low > 0 on a log scale, ${got}` : undefined;
}

function conditionProblem({ when = {} }: Parameter, earlier: Earlier): string | undefined {
  for (const [name, values] of Object.entries(when)) {
    const parent = earlier.get(name);
    if (parent === undefined) return `depends on "${name}", which is not defined before it`;
    if (values.length === 0) return `depends on "${name}" but lists no value of it`;
    const impossible = values.find((value) => !canTake(parent, value));
    if (impossible !== undefined)
      return `depends on "${name}" being ${JSON.stringify(impossible)}, which it never is`;
  }
  return undefined;
}

function canTake(parameter: Parameter, value: Value): boolean {
  if (parameter.type === "choice") return parameter.choices.includes(value);
  if (typeof value !== "number" || (parameter.type === "int" && !Number.isInteger(value))) return false;
  if (parameter.step !== undefined) return onGrid(parameter, value) !== undefined;
  return value >= parameter.low && value <= parameter.high;
}
