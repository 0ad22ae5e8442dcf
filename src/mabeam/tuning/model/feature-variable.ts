/** A feature's variable as the platform runs it: its specification, and its functions on values as the log holds them. */

import { err, mistake, nearestName, ok, type Result } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { TuningContext, VariableDefinition } from "../../variable-definition/index.ts";
import {
  checkValue,
  decodeValue,
  parseSpec,
  structuredText,
  type VariableFunctions,
  type VariableSpec,
  type VariableValue,
} from "../../variables/index.ts";
import type { VariableRange } from "./ranges.ts";

/** The defaults of a measured variable: calls of `measure` for one value, and the virtual time of each. */
export const SAMPLES = 8;
export const COST_US = 1_000;

type Agent = Omit<TuningContext, "parameters">;

export interface FeatureVariable extends VariableFunctions {
  readonly definition: VariableDefinition;
  readonly spec: VariableSpec;
  /** Present if the parameter `ranges` names it. */
  readonly range?: VariableRange;
  readonly measure?: (value: VariableValue, agent: Agent) => number;
  /** Some may be out of range or invalid. */
  readonly candidates?: (current: VariableValue, agent: Agent) => readonly VariableValue[];
}

interface Owner {
  readonly id: string;
  readonly variables?: readonly VariableDefinition[];
}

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

const TEXT: FieldCheck = [(value) => typeof value === "string" && value !== "", "a text"];
const NUMBER: FieldCheck = [Number.isFinite, "a finite number"];
const OBJECT: FieldCheck = [
  (value) => typeof value === "object" && value !== null && !Array.isArray(value),
  "an object",
];

const OF_METRIC: Readonly<Record<string, FieldCheck>> = {
  metric: TEXT,
  statistic: oneOf("rate", "mean", "p50", "p90", "p95", "p99"),
  per: [
    (value) => [value].flat().length > 0 && [value].flat().every(TEXT[0]),
    "the id of a counter, or a list of them",
  ],
};

/** These say how `measure` is used, and mean nothing without it. */
const OF_MEASURE: Readonly<Record<string, FieldCheck>> = {
  samples: whole(1, 1_000),
  costUs: whole(0, 60_000_000),
};

const OF_OBJECTIVE: Readonly<Record<string, FieldCheck>> = {
  constraints: [(value) => Array.isArray(value) && value.every(OBJECT[0]), "a list of objects"],
  load: TEXT,
  addsCapacity: oneOf("higher", "lower"),
  settleMs: whole(0, 60_000),
};

const OF_EITHER: Readonly<Record<string, FieldCheck>> = {
  metric: [(value) => typeof value === "string" && /^.{1,40}$/.test(value), "a text of 1 to 40 characters"],
  direction: oneOf("minimize", "maximize"),
  candidates: FUNCTION,
  trialEveryTasks: whole(0, 1_000),
};

const OPTIONAL: Readonly<Record<string, FieldCheck>> = {
  validate: FUNCTION,
  measure: FUNCTION,
  conflictRule: [(value) => typeof value === "function" || isRuleName(value), `a function or ${RULE_NAMES}`],
  objective: OBJECT,
  setting: TEXT,
  ...OF_MEASURE,
  ...OF_OBJECTIVE,
  ...OF_EITHER,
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

/** Turns the definition of a variable into the specification that the log holds, or says which field is wrong. */
function specOf(definition: VariableDefinition): Result<VariableSpec> {
  const fields = definition as unknown as Fields;
  if (typeof fields !== "object" || fields === null)
    return err(`a variable is an object with name, type and initial; got ${String(fields)}`);
  const {
    name,
    type,
    conflictRule,
    measure,
    objective,
    setting,
    direction,
    metric = objective?.metric,
  } = definition;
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
    conflictRule: ruleOf(conflictRule ?? (measure || objective || setting ? "consensus" : "last_write_wins")),
    ...((measure || objective) && {
      metric: { name: metric ?? (isMaximized ? "score" : "cost"), isMaximized },
    }),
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
  const [hasMeasure, hasObjective] = [given.includes("measure"), given.includes("objective")];
  if (hasMeasure && hasObjective) return "it is judged by measure or by objective; give only one";
  if (hasMeasure && given.includes("setting")) return "setting has no effect without objective";
  const ofTrials = given.filter((key) => key in OF_OBJECTIVE || key in OF_EITHER);
  if (given.includes("setting") && !hasObjective && ofTrials.length > 0)
    return `without an objective it has no trials; give it one, or remove ${ofTrials.join(", ")}`;
  const unused = given.find(
    (key) => !hasMeasure && (key in OF_MEASURE || (key in OF_EITHER && !hasObjective)),
  );
  if (unused !== undefined) return `${unused} has no effect without measure`;
  const unbound = given.find((key) => key in OF_OBJECTIVE && !hasObjective);
  if (unbound !== undefined) return `${unbound} has no effect without objective`;
  if (given.includes("addsCapacity") && (ofType !== RANGE || given.includes("candidates")))
    return "addsCapacity needs the type float or integer, without candidates";
  if (given.includes("addsCapacity") && !given.includes("load"))
    return "addsCapacity needs load, the counter of incoming requests";
  const wrong = hasObjective ? whyNotLive(fields) : undefined;
  if (wrong !== undefined) return wrong;
  if ((conflictRule === "min" || conflictRule === "max") && ofType !== RANGE)
    return `conflictRule "${conflictRule}" needs the type float or integer`;
  return undefined;
}

function whyNotLive({ objective, constraints = [] }: Fields): string | undefined {
  const whyNotMetric = (
    part: string,
    given: Fields,
    own: Readonly<Record<string, FieldCheck>>,
  ): string | undefined => {
    const checks = { ...OF_METRIC, ...own };
    for (const key of ["metric", ...Object.keys(given).filter((one) => given[one] !== undefined)]) {
      const [isFit, wanted] = (Object.hasOwn(checks, key) && checks[key]) || [];
      if (isFit === undefined)
        return `${part} has no field "${key}"; did you mean ${nearestName(key, Object.keys(checks))}?`;
      if (!isFit(given[key])) return `${part}.${key} must be ${wanted}; got ${String(given[key])}`;
    }
    return given["per"] !== undefined && given["statistic"] !== undefined
      ? `${part} takes statistic or per, not both`
      : undefined;
  };
  const problems = (constraints as readonly Fields[]).map(
    (one, at) =>
      whyNotMetric(`constraints[${at}]`, one, { atMost: NUMBER, atLeast: NUMBER }) ??
      ((one["atMost"] === undefined) === (one["atLeast"] === undefined)
        ? `constraints[${at}] needs one of atMost and atLeast`
        : undefined),
  );
  return whyNotMetric("objective", objective as Fields, { target: NUMBER }) ?? problems.find(Boolean);
}

/** The variables of a run's features, in the order of the features. */
export const FEATURE_VARIABLES = defineHook<FeatureVariable>("feature_variables");

export function variablesOfFeatures(
  features: readonly Owner[],
  parameters: Parameters = {},
): Result<readonly FeatureVariable[]> {
  const all: FeatureVariable[] = [];
  for (const { id, variables = [] } of features) {
    if (!Array.isArray(variables)) return err(`feature ${id}: variables must be an array`);
    const first = all.length;
    for (const definition of variables) {
      const spec = specOf(definition);
      if (!spec.ok) return err(`feature ${id}: ${spec.error}`);
      const owner = `feature ${id}: variable ${spec.value.name}`;
      const variable = withFunctions({ definition, spec: spec.value, owner }, parameters);
      const refusal = variable.validate?.(spec.value.initial);
      if (refusal !== undefined) return err(`${owner}: validate refuses the initial value: ${refusal}`);
      if (all.slice(first).some((one) => one.spec.name === definition.name))
        return err(`${owner} is defined twice`);
      all.push(variable);
    }
  }
  return ok(all);
}

interface Defined extends Pick<FeatureVariable, "definition" | "spec"> {
  /** Begins every message about it. */
  readonly owner: string;
}

/** A mistake in one of the feature's functions stops the run, as an exception in any other simulated code does. */
function withFunctions({ definition, spec, owner }: Defined, parameters: Parameters): FeatureVariable {
  const { name } = spec;
  const callText = (field: string, values: readonly VariableValue[]): string =>
    `${owner}: ${field}(${values.map((value) => String(value).slice(0, 80)).join(", ")})`;
  const call = (field: string, values: readonly VariableValue[], agent?: Agent): unknown => {
    const own = (definition as unknown as Record<string, (...given: unknown[]) => unknown>)[field];
    const context = agent === undefined ? [] : [{ ...agent, parameters }];
    try {
      return own?.(...values.map((value) => decodeValue(spec, value)), ...context);
    } catch (thrown) {
      // The error keeps its class and its beginning, from which the editor reads the line.
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      error.message += ` (in ${callText(field, values)})`;
      throw error;
    }
  };
  const validate = (value: VariableValue): string | undefined => {
    const result = call("validate", [value]);
    if (result === undefined || result === true) return undefined;
    if (result === false || result === "") return `${name} cannot be ${String(value).slice(0, 80)}`;
    if (typeof result === "string") return `${name}: ${result.slice(0, 200)}`;
    return mistake(`${callText("validate", [value])} must return a reason, a boolean or undefined`);
  };
  const measure = (value: VariableValue, agent: Agent): number => {
    const result = call("measure", [value], agent);
    if (Number.isFinite(result)) return result as number;
    return mistake(`${callText("measure", [value])} must return a finite number; got ${String(result)}`);
  };
  const candidates = (current: VariableValue, agent: Agent): readonly VariableValue[] => {
    const result = call("candidates", [current], agent);
    if (!Array.isArray(result)) return mistake(`${callText("candidates", [current])} must return an array`);
    return result.map((candidate: Term) => {
      const value = checkValue(spec, candidate);
      if (value.ok) return value.value;
      // A step may leave the range, but any other misfit would end the search in silence.
      if (
        spec.type === "float"
          ? Number.isFinite(candidate)
          : spec.type === "integer" && Number.isInteger(candidate)
      )
        return candidate as number;
      return mistake(
        `${callText("candidates", [current])} returned a value that does not fit: ${value.error}`,
      );
    });
  };
  const merge = (current: VariableValue, written: VariableValue): Term =>
    call("conflictRule", [current, written]) as Term;
  return {
    definition,
    spec,
    ...(definition.validate && { validate }),
    ...(definition.measure && { measure }),
    ...(definition.candidates && { candidates }),
    ...(typeof definition.conflictRule === "function" && { merge }),
  };
}
