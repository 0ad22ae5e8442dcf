/**
 * The contract of a sampler: where to try next, as a function of what may be tuned, of the trials so far, and of chance.
 *
 * Invariants
 * - Nothing is kept from one question to the next. Who is asked again with the same trials and the same stream answers the same;
 *   a sampler that has crashed goes on as if nothing had been.
 * - The answer has a coordinate from 0 to 1 for each parameter, also for those that do not apply there.
 */

import type { UniformSource } from "../../../engine/numeric/index.ts";
import type { Space } from "./space.ts";
import type { Place, Trial } from "./trial.ts";

export interface Sampler {
  readonly id: string;
  readonly title: string;
  readonly suggest: (space: Space, trials: readonly Trial[], source: UniformSource) => Place;
}
