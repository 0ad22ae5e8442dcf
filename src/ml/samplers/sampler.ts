/**
 * The sampler interface: the next point as a function of the search space, the trials so far and a random stream.
 *
 * Invariants
 * - Samplers are stateless: the same trials and stream give the same point, so a crash loses nothing.
 * - The result has a coordinate from 0 to 1 for every parameter, including inactive ones.
 */

import type { UniformSource } from "#beam/numeric/index.ts";
import type { Space } from "./space.ts";
import type { Place, Trial } from "./trial.ts";

export interface Sampler {
  readonly id: string;
  readonly title: string;
  /** `budget`: how many trials the study will have in all. */
  readonly suggest: (space: Space, trials: readonly Trial[], source: UniformSource, budget?: number) => Place;
}
