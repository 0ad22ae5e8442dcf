/** The points that an agent tries on a measured variable: steps from the best so far, alone and with coupled variables, and the sampler's. */

import { nextOpenUnit, type UniformSource } from "#beam/numeric/index.ts";
import type { VariableSpec, VariableValue } from "../../variables/index.ts";
import { contextAt } from "../measure/index.ts";
import type { FeatureVariable, Observation, Sampler, Values } from "../model/index.ts";
import { choicesOf, isNumeric, suggest } from "./space.ts";
import { stepFrom } from "./steps.ts";

/** Each agent begins so far from its neighbour in a list of candidates, so that the team covers a long one sooner. */
const LIST_OFFSET = 4;

export interface Exploring {
  readonly sampler: Sampler;
  readonly variable: FeatureVariable;
  /** The variable first, then those that it may move together with. */
  readonly specs: readonly VariableSpec[];
  readonly observations: readonly Observation[];
  readonly source: UniformSource;
}

export interface SearchPosition {
  readonly centre: Values;
  /** The centre before, whose distance sets the first step. */
  readonly previous: Values;
  /** Counts the candidates around this centre. */
  readonly attempt: number;
}

/** Undefined if the variable has none. It may be invalid or have been tried. */
export function candidateAt(
  exploring: Exploring,
  { centre, previous, attempt }: SearchPosition,
): Values | undefined {
  const { sampler, variable, specs, observations, source } = exploring;
  const { spec, candidates } = variable;
  const isJoint = specs.length > 1;
  const stepOf = (one: VariableSpec, count: number): VariableValue => {
    const value = centre[one.name] as VariableValue;
    if (!isNumeric(one))
      return choicesOf(one)[Math.floor(nextOpenUnit(source) * choicesOf(one).length)] ?? value;
    const before = previous[one.name] === value ? undefined : (previous[one.name] as number | undefined);
    return stepFrom(one, {
      value: Number(value),
      previous: before,
      attempt: count,
      jitter: nextOpenUnit(source),
    });
  };
  if (candidates === undefined && (isNumeric(spec) || isJoint)) {
    // Of four candidates, two are steps of the variable alone.
    if (attempt % 2 === 0) return { ...centre, [spec.name]: stepOf(spec, attempt / 2) };
    if (attempt % 4 === 1 || !isJoint) return suggest(specs, observations, source);
    const level = 2 * Math.floor(attempt / 4);
    return Object.fromEntries(
      specs.map((one) => [one.name, stepOf(one, level + (nextOpenUnit(source) < 0.5 ? 0 : 1))]),
    );
  }
  const value = centre[spec.name] as VariableValue;
  const context = { ...contextAt(sampler, centre), random: () => nextOpenUnit(source) };
  const list = (candidates?.(value, context) ?? choicesOf(spec)).filter((one) => one !== value);
  const next = list[(sampler.sampling.agentIndex * LIST_OFFSET + attempt) % list.length];
  return next === undefined ? undefined : { ...centre, [spec.name]: next };
}
