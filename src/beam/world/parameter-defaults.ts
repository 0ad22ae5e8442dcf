/** Fills in the defaults of a run's parameters, or leaves them out. */

import type { ParameterSpec, Parameters } from "./scenario.ts";

/** Whether a run that does not set this parameter lacks it. */
export function isLeftOut({ isOptional, initial }: ParameterSpec): boolean {
  return isOptional === true && initial === "";
}

export function defaultsOf(specs: readonly ParameterSpec[]): Parameters {
  return Object.fromEntries(
    specs.filter((spec) => !isLeftOut(spec)).map(({ name, initial }) => [name, initial]),
  );
}

/** The values that differ from their defaults, in the order of `given`. They resolve to the same run as `given`. */
export function overridesIn(specs: readonly ParameterSpec[], given: Parameters): Parameters {
  const defaults = new Map(specs.map(({ name, initial }) => [name, initial]));
  return Object.fromEntries(Object.entries(given).filter(([name, value]) => value !== defaults.get(name)));
}
