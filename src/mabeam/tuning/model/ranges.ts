/**
 * The parameter `ranges`: where live variables start, and within which values the agents move them. An example is
 * `workers:8:6..25+policy:lru:lru/lfu+copies:1`. A variable with only one value is not tuned.
 *
 * A range binds only the agents. The log keeps the variable's own limits, so a person can still choose any value.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { ParameterSpec } from "#beam/world/scenario.ts";
import type { VariableDefinition } from "../../variable-definition/index.ts";
import { checkValue, type VariableSpec, type VariableValue } from "../../variables/index.ts";
import type { FeatureVariable } from "./feature-variable.ts";

export const RANGES_PARAMETER = {
  name: "ranges",
  title: "Starting values and ranges for tuning",
  initial: "",
  isOptional: true,
} as const satisfies ParameterSpec;

/** A number has `min` and `max`, and a choice or boolean has `choices`. With neither, `start` is the only value. */
export interface VariableRange {
  readonly name: string;
  readonly start: VariableValue;
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  readonly choices?: readonly VariableValue[] | undefined;
}

export function takesRange({ objective, setting }: VariableDefinition): boolean {
  return objective !== undefined || setting !== undefined;
}

export function hasOneValue({ min, max, choices = [] }: VariableRange): boolean {
  return min === max && choices.length < 2;
}

/** The parameter's value. It needs no quotes in a shell, because a choice's special characters are percent-encoded. */
export function formatRanges(ranges: readonly VariableRange[]): string {
  const encode = (value: VariableValue | undefined): string =>
    String(value).replace(/[^\w.\-\x80-\uffff]/g, (one) => {
      return `%${one.charCodeAt(0).toString(16).padStart(2, "0")}`;
    });
  return ranges
    .map((range) => {
      const { name, start, min, max, choices } = range;
      const span = choices?.map(encode).join("/") ?? `${encode(min)}..${encode(max)}`;
      return `${name}:${encode(start)}${hasOneValue(range) ? "" : `:${span}`}`;
    })
    .join("+");
}

/** Reads the parameter's value, and checks it against the variables' own limits. */
export function parseRanges(
  text: string,
  variables: readonly FeatureVariable[],
): Result<readonly VariableRange[]> {
  const live = variables.filter(({ definition }) => takesRange(definition));
  const ranges: VariableRange[] = [];
  // A plus before a digit belongs to an exponent. Spaces beyond ASCII are not encoded, so they belong to a value.
  for (const part of text.split(/[ \t\r\n,;+]+(?![\d \t\r\n,;+])/).filter(Boolean)) {
    const [, name, start = "", span] = /^([^:]+):([^:]*)(?::([^:]+))?$/.exec(part) ?? [];
    if (name === undefined)
      return err(`write NAME:START:MIN..MAX, NAME:START:CHOICE/CHOICE or NAME:VALUE; got "${part}"`);
    const variable = live.find(({ spec, definition }) => spec.name === name || definition.setting === name);
    const names = live.map(({ spec }) => spec.name).join(", ") || "none";
    if (variable === undefined) return err(`there is no live variable "${name}"; this run has ${names}`);
    if (ranges.some((one) => one.name === variable.spec.name)) return err(`${name} is given twice`);
    const range = parseRange(variable, start, span);
    if (!range.ok) return range;
    ranges.push(range.value);
  }
  return ok(ranges);
}

function parseRange(
  { spec, validate }: FeatureVariable,
  first: string,
  span?: string,
): Result<VariableRange> {
  const { name, type } = spec;
  const isNumeric = "min" in spec;
  const words = span?.split(isNumeric ? ".." : "/") ?? [];
  if (span !== undefined && isNumeric && words.length !== 2)
    return err(`write the range of ${name} as MIN..MAX; got "${span}"`);
  if (span !== undefined && (type === "string" || type === "structured"))
    return err(`${name} is neither a number nor a choice, so it takes only one value`);
  const values: VariableValue[] = [];
  for (const word of [first, ...words]) {
    const value = checkValue(spec, decode(spec, word), values.length === 0 ? validate : undefined);
    if (!value.ok) return value;
    values.push(value.value);
  }
  const [start = first, ...others] = values;
  if (span === undefined) return ok({ name, start });
  const [min, max] = others as [number, number];
  if (isNumeric && min > max) return err(`the range of ${name} must have its lower end first; got ${span}`);
  const range = isNumeric ? { name, start, min, max } : { name, start, choices: [...new Set(others)] };
  return isInRange(range, start) ? ok(range) : err(`${name} starts at ${first}, outside its range ${span}`);
}

function decode(spec: VariableSpec, word: string): VariableValue {
  const text = word.replace(/%([\da-f]{2})/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  if (spec.type === "boolean" && /^(true|false)$/.test(text)) return text === "true";
  return "min" in spec && /\d/.test(text) && !Number.isNaN(Number(text)) ? Number(text) : text;
}

export function isInRange(
  { start, min, max, choices = [start] }: VariableRange,
  value: VariableValue,
): boolean {
  return min === undefined || max === undefined
    ? choices.includes(value)
    : Number(value) >= min && Number(value) <= max;
}

/** The variable with its range, and with the range's start as its initial value. */
export function withRange(variable: FeatureVariable, range: VariableRange | undefined): FeatureVariable {
  if (range === undefined) return variable;
  const { spec, definition } = variable;
  return {
    ...variable,
    range,
    spec: { ...spec, initial: range.start },
    definition: hasOneValue(range) ? { ...definition, trialEveryTasks: 0 } : definition,
  };
}

/** The variable as the tuner searches it: with its range in place of its own limits or choices. */
export function narrowToRange(variable: FeatureVariable): FeatureVariable {
  const { spec, range } = variable;
  if (range === undefined || hasOneValue(range)) return variable;
  const { min, max, choices } = range;
  return { ...variable, spec: { ...spec, ...(choices ? { choices } : { min, max }) } as VariableSpec };
}
