/**
 * The parameter `edition` selects the defaults of other parameters, so `spec.initial` alone does not tell a default. Whatever
 * fills in defaults or leaves them out does it here. The platform's editions are in `platform/cluster/setup/editions.ts`.
 */

import { listed } from "../base/index.ts";
import type { ParameterSpec, Parameters, ParameterValue } from "./scenario.ts";

export const EDITION_PARAMETER = "edition";

/** The edition of a run that names none. */
export const FIRST_EDITION = 1;

export const NEWEST_EDITION = 2;

export function editionSpec(initial = FIRST_EDITION): ParameterSpec {
  const range = { min: FIRST_EDITION, max: NEWEST_EDITION, isWhole: true };
  return { name: EDITION_PARAMETER, title: "Edition", initial, ...range, isEdition: true };
}

/** Undefined for a scenario without editions. A user's own parameter of the same name does not count. */
export function editionIn(specs: readonly ParameterSpec[], given: Parameters): number | undefined {
  const spec = specs.find(({ isEdition }) => isEdition);
  return spec && Number(given[spec.name] ?? spec.initial);
}

/** Marks parameters in which `edition` is a user's own. A symbol survives spreading, and reaches no hash, link or report. */
const OWN_EDITION = Symbol("a user's parameter is named edition");

/** The start of a run's parameters: empty, except for the mark that `editionNamedIn` reads. */
export function blankParameters(specs: readonly ParameterSpec[]): Record<string, ParameterValue> {
  const isOwn = specs.some(({ name, isEdition }) => name === EDITION_PARAMETER && !isEdition);
  return isOwn ? { [OWN_EDITION]: true } : {};
}

/** The edition of a run, for code that has its resolved parameters but not their specifications. */
export function editionNamedIn(parameters: Parameters): number {
  return OWN_EDITION in parameters ? FIRST_EDITION : Number(parameters[EDITION_PARAMETER] ?? FIRST_EDITION);
}

export function whyNoEdition(value: unknown): string | undefined {
  const editions = Array.from({ length: NEWEST_EDITION }, (_, index) => index + 1);
  if (editions.some((edition) => edition === value)) return undefined;
  const got = typeof value === "string" ? `"${value}"` : String(value);
  const hint =
    typeof value === "number" && value >= NEWEST_EDITION + 1 ? ", which this version does not have" : "";
  return `edition must be ${listed(editions.map(String), "or")} (the newest); got ${got}${hint}`;
}

export function defaultOf(spec: ParameterSpec, edition = FIRST_EDITION): ParameterValue {
  return spec.initialByEdition?.[edition] ?? spec.initial;
}

/** The default of every parameter in the edition of `given`. */
export function defaultsOf(specs: readonly ParameterSpec[], given: Parameters): Parameters {
  const edition = editionIn(specs, given);
  const defaults = specs.map((spec) => [spec.name, defaultOf(spec, edition)]);
  return { ...blankParameters(specs), ...Object.fromEntries(defaults) };
}

/** The values that differ from their defaults. They resolve to the same run as `given`. */
export function overridesIn(specs: readonly ParameterSpec[], given: Parameters): Parameters {
  const defaults = defaultsOf(specs, given);
  return Object.fromEntries(Object.entries(given).filter(([name, value]) => value !== defaults[name]));
}

/** The overrides of a run after `changes`. If the edition changes, a value that was only the old default follows it. */
export function overridesAfter(
  specs: readonly ParameterSpec[],
  given: Parameters,
  changes: Parameters,
): Parameters {
  const kept = { ...overridesIn(specs, given), ...changes };
  // The order of `given` stays, so that equal runs get equal links.
  const ordered = Object.entries({ ...given, ...changes }).filter(([name]) => Object.hasOwn(kept, name));
  return overridesIn(specs, Object.fromEntries(ordered));
}
