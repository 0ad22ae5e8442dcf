/** Samples the space of variables with TPE. Edition 3's live search does not use it, and so does not load it. */

import type { UniformSource } from "../../../engine/numeric/index.ts";
import { type Parameter, tpe } from "../../mabeam/objectives/index.ts";
import type { VariableSpec } from "../../mabeam/variables/index.ts";
import type { Observation, Values } from "../model/index.ts";
import { choicesOf, isNumeric, placeOf, valuesAt } from "./space.ts";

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
