/**
 * Keeps a sweep's table in proportion to its runs. Each value of an agents' text field is a result of its own, so a field such as a
 * random token would add columns with every seed.
 */

import { type ResultSpec, TEXT_VALUES_MAX } from "#beam/world/run-result.ts";

/** The field whose value a result counts. Its id is `agents/FIELD/VALUE`. */
const fieldOf = ({ id, isZeroIfAbsent }: ResultSpec): string | undefined =>
  isZeroIfAbsent ? id.split("/", 2)[1] : undefined;

/** The text fields that have too many values. `specs` has each result once. */
export function listCrowdedFields(specs: readonly ResultSpec[]): readonly string[] {
  return [...Map.groupBy(specs, fieldOf)].flatMap(([field, { length }]) =>
    field !== undefined && length > TEXT_VALUES_MAX ? field : [],
  );
}

/** Leaves out the results of the fields that have too many values, except `wanted`. */
export function dropCrowdedFields(specs: readonly ResultSpec[], wanted?: ResultSpec): readonly ResultSpec[] {
  const crowded = new Set<string | undefined>(listCrowdedFields(specs));
  return specs.filter((spec) => spec === wanted || !crowded.has(fieldOf(spec)));
}
