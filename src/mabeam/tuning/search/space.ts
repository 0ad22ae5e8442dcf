/** Variables as a search space in the unit cube, for the samplers and the surrogate model. */

import type { UniformSource } from "#beam/numeric/index.ts";
import { type Parameter, type Place, tpe } from "#ml/samplers/index.ts";
import type { FloatSpec, IntegerSpec, VariableSpec, VariableValue } from "../../variables/index.ts";
import type { Observation, Values } from "../model/index.ts";
import { positionOf, valueNear } from "./steps.ts";

export function isNumeric(spec: VariableSpec): spec is FloatSpec | IntegerSpec {
  return spec.type === "float" || spec.type === "integer";
}

/** Empty for a number, a string or a structure. */
export function choicesOf(spec: VariableSpec): readonly VariableValue[] {
  return spec.type === "categorical" ? spec.choices : spec.type === "boolean" ? [false, true] : [];
}

export function placeOf(specs: readonly VariableSpec[], values: Values): Place {
  return specs.map((spec) => {
    const value = values[spec.name] as VariableValue;
    return isNumeric(spec)
      ? positionOf(spec, Number(value))
      : (choicesOf(spec).indexOf(value) + 0.5) / choicesOf(spec).length;
  });
}

/** Numbers are rounded to about a hundredth of their range. */
export function valuesAt(specs: readonly VariableSpec[], place: Place): Values {
  const entries = specs.map((spec, axis) => {
    const position = place[axis] as number;
    if (isNumeric(spec))
      return [spec.name, valueNear(spec, valueNear(spec, spec.min, position + 0.1), position)];
    const choices = choicesOf(spec);
    return [spec.name, choices[Math.min(choices.length - 1, Math.floor(position * choices.length))]];
  });
  return Object.fromEntries(entries);
}

/** A point from the tree-structured Parzen estimator, which models the variables jointly. */
export function suggest(
  specs: readonly VariableSpec[],
  observations: readonly Observation[],
  source: UniformSource,
): Values {
  const space = specs.map(
    (spec): Parameter =>
      isNumeric(spec)
        ? { name: spec.name, type: "float", low: 0, high: 1 }
        : { name: spec.name, type: "choice", choices: choicesOf(spec) },
  );
  const trials = observations.map(({ values, loss }) => ({
    place: placeOf(specs, values),
    state: "complete" as const,
    value: loss.mean,
  }));
  return valuesAt(specs, tpe.suggest(space, trials, source));
}
