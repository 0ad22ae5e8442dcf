/** A feature's variable as the platform runs it: its specification, and its functions on values as the log holds them. */

import { err, mistake, ok, type Result } from "../../../engine/base/index.ts";
import type { Term } from "../../../engine/kernel/index.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import { defineHook } from "../../foundation/hooks/index.ts";
import type { TuningContext, VariableDefinition } from "../../mabeam/variable-definition/index.ts";
import {
  checkValue,
  decodeValue,
  type VariableFunctions,
  type VariableSpec,
  type VariableValue,
} from "../../mabeam/variables/index.ts";
import { specOf } from "./check-definition.ts";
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
