/** Features' variables as the targets of actions: what forms suggest and campaigns propose. */

import type { ScenarioVariable } from "#beam/world/scenario.ts";
import type { VariableSpec, VariableValue } from "../../variables/index.ts";
import type { FeatureVariable } from "../model/index.ts";
import { valueNear } from "../search/index.ts";

const POSITIONS = [0.5, 0, 0.125, 0.25, 0.375, 0.625, 0.75, 0.875, 1];

export function targetOf({ spec, validate }: FeatureVariable): ScenarioVariable {
  const others = valuesOf(spec).filter((value) => value !== spec.initial && validate?.(value) === undefined);
  return { name: spec.name, example: others[0] ?? spec.initial, values: [...others, spec.initial] };
}

function valuesOf(spec: VariableSpec): readonly VariableValue[] {
  if (spec.type === "float" || spec.type === "integer")
    return POSITIONS.map((position) => valueNear(spec, spec.min, position));
  if (spec.type === "categorical") return spec.choices;
  return spec.type === "boolean" ? [true, false] : [];
}
