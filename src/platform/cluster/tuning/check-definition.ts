/** Turns the definition of a variable into the specification that the log holds, or says which field is wrong. */

import { err, nearestName, type Result } from "../../../engine/base/index.ts";
import type { Term } from "../../../engine/kernel/index.ts";
import type { VariableDefinition } from "../../mabeam/variable-definition/index.ts";
import { parseSpec, structuredText, type VariableSpec } from "../../mabeam/variables/index.ts";

type Fields = Readonly<Record<string, unknown>>;
type FieldCheck = readonly [isFit: (value: unknown) => boolean, wanted: string];

const FUNCTION: FieldCheck = [(value) => typeof value === "function", "a function"];
const oneOf = (...words: string[]): FieldCheck => [
  (value) => words.includes(value as string),
  `one of ${words.join(", ")}`,
];
const whole = (min: number, max: number): FieldCheck => [
  (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
  `a whole number from ${min} to ${max}`,
];
const [isRuleName, RULE_NAMES] = oneOf("consensus", "last_write_wins", "min", "max");

/** These say how `measure` is used, and mean nothing without it. */
const OF_MEASURE: Readonly<Record<string, FieldCheck>> = {
  metric: [(value) => typeof value === "string" && /^.{1,40}$/.test(value), "a text of 1 to 40 characters"],
  direction: oneOf("minimize", "maximize"),
  samples: whole(1, 1_000),
  costUs: whole(0, 60_000_000),
  candidates: FUNCTION,
  trialEveryTasks: whole(0, 1_000),
};

const OPTIONAL: Readonly<Record<string, FieldCheck>> = {
  validate: FUNCTION,
  measure: FUNCTION,
  conflictRule: [(value) => typeof value === "function" || isRuleName(value), `a function or ${RULE_NAMES}`],
  ...OF_MEASURE,
};

const RANGE = ["min", "max", "scale"];
const FIELDS_OF_TYPE: Readonly<Record<string, readonly string[]>> = {
  float: RANGE,
  integer: RANGE,
  boolean: [],
  choice: ["choices"],
  string: [],
  structured: [],
};

export function specOf(definition: VariableDefinition): Result<VariableSpec> {
  const fields = definition as unknown as Fields;
  if (typeof fields !== "object" || fields === null)
    return err(`a variable is an object with name, type and initial; got ${String(fields)}`);
  const { name, type, conflictRule, measure, direction, metric } = definition;
  if (typeof name !== "string" || !/^[a-z][a-z0-9_]{0,63}$/.test(name))
    return err(`the name of a variable is up to 64 lower-case letters, digits and _; got ${String(name)}`);
  const problem = whyWrong(fields);
  if (problem !== undefined) return err(`variable ${name}: ${problem}`);
  const initial = type === "structured" ? structuredText("initial", definition.initial) : undefined;
  if (initial?.ok === false) return err(`variable ${name}: ${initial.error}`);
  const isMaximized = direction === "maximize";
  const copied = ["writers", ...(FIELDS_OF_TYPE[type] ?? [])].filter((key) => fields[key] !== undefined);
  const spec = parseSpec({
    name,
    type: type === "choice" ? "categorical" : type,
    ...(type === "integer" && { scale: "linear" }),
    ...Object.fromEntries(copied.map((key) => [key, fields[key]])),
    initial: initial?.value ?? definition.initial,
    skippable: true,
    conflictRule: ruleOf(conflictRule ?? (measure ? "consensus" : "last_write_wins")),
    ...(measure && { metric: { name: metric ?? (isMaximized ? "score" : "cost"), isMaximized } }),
  } as Term);
  return spec.ok ? spec : err(`variable ${name}: ${spec.error.replace(`${name}: `, "")}`);
}

function ruleOf(rule: NonNullable<VariableDefinition["conflictRule"]>): Term {
  if (typeof rule === "function") return ["custom", "function"];
  return rule === "min" || rule === "max" ? ["custom", rule] : rule;
}

function whyWrong(fields: Fields): string | undefined {
  const { type, conflictRule } = fields;
  const [isType, types] = oneOf(...Object.keys(FIELDS_OF_TYPE));
  if (!isType(type)) return `type must be ${types}; got ${String(type)}`;
  const ofType = FIELDS_OF_TYPE[type as string] ?? [];
  const known = ["name", "type", "initial", "writers", ...ofType, ...Object.keys(OPTIONAL)];
  const given = Object.keys(fields).filter((key) => fields[key] !== undefined);
  const unknown = given.find((key) => !known.includes(key));
  if (unknown !== undefined && [...RANGE, "choices"].includes(unknown))
    return `${unknown} does not apply to the type ${type}`;
  if (unknown !== undefined)
    return `there is no field "${unknown}"; did you mean ${nearestName(unknown, known)}?`;
  for (const [key, [isFit, wanted]] of Object.entries(OPTIONAL))
    if (given.includes(key) && !isFit(fields[key]))
      return `${key} must be ${wanted}; got ${String(fields[key])}`;
  const unused = given.includes("measure") ? undefined : given.find((key) => key in OF_MEASURE);
  if (unused !== undefined) return `${unused} has no effect without measure`;
  if ((conflictRule === "min" || conflictRule === "max") && ofType !== RANGE)
    return `conflictRule "${conflictRule}" needs the type float or integer`;
  return undefined;
}
