/** What the script of the weighted vote and its picture on the Decisions page must agree on. */

import { featureIdsIn, type PlatformParameters } from "#mabeam/platform/index.ts";

/**
 * Whether the script of `weighted-voting` gives the three experienced agents and four new ones opposing interests, so that the
 * weights of their votes matter. That needs the feature `serving`.
 */
export function hasContestedWeights(parameters: PlatformParameters): boolean {
  return featureIdsIn(parameters.with).includes("serving");
}
