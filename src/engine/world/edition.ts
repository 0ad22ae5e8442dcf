/**
 * The parameter `edition` selects the defaults of other parameters, so `spec.initial` alone does not tell a default. Whatever
 * fills in defaults or leaves them out does it here. The platform's editions are in `platform/cluster/setup/editions.ts`.
 */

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

export function whyNoEdition(value: unknown): string | undefined {
  const editions = Array.from({ length: NEWEST_EDITION }, (_, index) => index + 1);
  if (editions.some((edition) => edition === value)) return undefined;
  const got = typeof value === "string" ? `"${value}"` : String(value);
  const hint =
    typeof value === "number" && value >= NEWEST_EDITION + 1 ? ", which this version does not have" : "";
  return `edition must be ${editions.slice(0, -1).join(", ")} or ${NEWEST_EDITION} (the newest); got ${got}${hint}`;
}

export function defaultOf(spec: ParameterSpec, edition = FIRST_EDITION): ParameterValue {
  return spec.initialByEdition?.[edition] ?? spec.initial;
}

/** The default of every parameter in the edition of `given`. */
export function defaultsOf(specs: readonly ParameterSpec[], given: Parameters): Parameters {
  const edition = editionIn(specs, given);
  return Object.fromEntries(specs.map((spec) => [spec.name, defaultOf(spec, edition)]));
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
