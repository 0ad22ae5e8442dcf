/** What is known of a platform feature before its code is loaded, and which features can run together. */

import { namesIn } from "#beam/world/scenario.ts";

export interface FeatureSummary {
  /** The name that `--with` takes. */
  readonly id: string;
  readonly title: string;
  /** One sentence: what it adds to the platform. */
  readonly summary: string;
  /** What only one feature of a run can decide, as the object of "both decide …". */
  readonly exclusive?: readonly string[];
}

/** The parameter that lists the features added to a scenario of the platform. */
export const WITH_PARAMETER = "with";

/** The ids in a value of that parameter, sorted and each once. */
export function featureIdsIn(list: unknown): readonly string[] {
  return namesIn(list);
}

export function whyInConflict(features: readonly FeatureSummary[]): string | undefined {
  for (const [index, first] of features.entries())
    for (const second of features.slice(index + 1)) {
      const shared = first.exclusive?.find((what) => second.exclusive?.includes(what));
      if (shared !== undefined)
        return `${first.id} and ${second.id} cannot run together: both decide ${shared}`;
    }
  return undefined;
}
