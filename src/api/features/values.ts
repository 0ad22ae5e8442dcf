/** A feature's parameters, settings and action fields, which users all write in one form. */

import type { FieldSpec } from "#beam/world/faults/action-spec.ts";
import type { ParameterSpec, Parameters } from "#beam/world/scenario.ts";
import type { SettingSpec } from "#foundation/config/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { ValueOption } from "../feature-options.ts";
import { DOTTED_NAME, entriesOf, requireTypes } from "./options.ts";

export const RUN_PARAMETERS = defineHook<Parameters>("run_parameters");

type Values = Readonly<Record<string, ValueOption>> | undefined;

export function parameterSpecs(where: string, values: Values): readonly ParameterSpec[] {
  return entriesOf(where, values).map(([name, option]) => {
    if (!/^[a-z][\w.]{0,59}$/i.test(name))
      throw new Error(`${where}: "${name}" must be a word of up to 60 letters, digits and _`);
    // A host reads this parameter to load the run's features, before it knows the user's.
    if (name === WITH_PARAMETER)
      throw new Error(`${where}: "${name}" lists a run's features; choose another name`);
    const given = typeof option === "object" && option !== null ? option : { initial: option };
    refuseUnknown(`${where}: ${name}`, given, ["initial", "title", "min", "max", "isWhole", "choices"]);
    requireTypes(`${where}: ${name}`, given, "string", ["title"]);
    const spec = { ...given, name, title: given.title ?? name };
    const problem = problemWith(spec);
    if (problem !== undefined) throw new Error(`${where}: ${name} ${problem}`);
    return spec;
  });
}

function problemWith({ initial, min, max, isWhole, choices }: ParameterSpec): string | undefined {
  if (typeof initial !== "string" && typeof initial !== "boolean" && !Number.isFinite(initial))
    return "needs a number, a string or a boolean as its initial value";
  if (
    choices !== undefined &&
    !(
      Array.isArray(choices) &&
      choices.every((one) => typeof one === "string") &&
      choices.includes(initial as string)
    )
  )
    return "needs choices that are strings and include its initial value";
  if (typeof initial !== "number")
    return min === undefined && max === undefined ? undefined : "has min or max, but is no number";
  if (![min ?? 0, max ?? 0].every(Number.isFinite)) return "needs numbers as min and max";
  if (initial < (min ?? initial) || initial > (max ?? initial))
    return `has the initial value ${initial}, which is outside min and max`;
  return isWhole === true && !Number.isInteger(initial)
    ? "needs a whole number as its initial value"
    : undefined;
}

function rangeOf(where: string, { name, min, max }: ParameterSpec): { min: number; max: number } {
  if (min !== undefined && max !== undefined) return { min, max };
  throw new Error(`${where}: ${name} is a number, so write it as { initial, min, max }`);
}

export function settingSpecs(where: string, values: Values): readonly SettingSpec[] {
  return parameterSpecs(where, values).map((spec): SettingSpec => {
    const { name: path, title, initial, choices } = spec;
    if (!DOTTED_NAME.test(path))
      throw new Error(`${where}: "${path}" must be lower-case words joined by dots, such as cache.ttl_ms`);
    if (typeof initial === "boolean") return { path, title, type: "boolean", initial };
    if (typeof initial === "number")
      return { path, title, type: spec.isWhole ? "integer" : "number", initial, ...rangeOf(where, spec) };
    if (choices === undefined)
      throw new Error(`${where}: ${path} is a string, so write it as { initial, choices }`);
    return { path, title, type: "choice", initial, choices };
  });
}

export function fieldSpecs(where: string, values: Values): readonly FieldSpec[] {
  return parameterSpecs(where, values).map((spec): FieldSpec => {
    const { name, title, initial, choices } = spec;
    if (name === "kind" || name === "target" || name.includes("."))
      throw new Error(`${where}: a field cannot be named "${name}"`);
    const field = { name, title, initial, unit: "", isOptional: false };
    if (typeof initial === "number")
      return { ...field, type: { is: "number", isWhole: spec.isWhole === true, ...rangeOf(where, spec) } };
    // Plans are read in any letter case.
    if (choices?.some((one) => !/^[a-z][a-z0-9_]*$/.test(one)))
      throw new Error(`${where}: the choices of ${name} must be lower-case words`);
    return { ...field, type: choices === undefined ? { is: "value" } : { is: "choice", of: choices } };
  });
}
