/** All samplers, simplest first. */

import { auto } from "./auto.ts";
import { checkSpace } from "./check-space.ts";
import { cmaes } from "./cma-es.ts";
import { gp } from "./gp.ts";
import type { Sampler } from "./sampler.ts";
import { anywhere, halving, hillClimb, random } from "./simple-samplers.ts";
import { pointAt, type Space } from "./space.ts";
import { tpe } from "./tpe.ts";
import { type Place, runningOrFailed } from "./trial.ts";

/** Further suggestions asked of the sampler before falling back to uniform draws. */
const RESAMPLES = 4;
/** With one point free among n + 1, this many draws per taken point miss it with a probability below e^-20. */
const DRAWS_PER_TAKEN_POINT = 40;

/** Every suggestion needs the points of all failed trials, and a long search may have thousands. */
const keys = new WeakMap<Place, { readonly space: Space; readonly key: string }>();

function keyOf(space: Space, place: Place): string {
  const known = keys.get(place);
  if (known?.space === space) return known.key;
  const key = JSON.stringify(pointAt(space, place));
  keys.set(place, { space, key });
  return key;
}

/**
 * Keeps a sampler off points that are being evaluated or have failed. With integers and choices many places are one point, so
 * even a sampler that never repeats a place repeats points.
 *
 * The same sampler, repeating a running or failed point only when the space has no other.
 *
 * A first suggestion that is free is returned as it is, with no further random draws.
 */
function withoutRepeats(sampler: Sampler): Sampler {
  return {
    ...sampler,
    suggest(space, trials, source, budget) {
      checkSpace(space);
      const first = sampler.suggest(space, trials, source, budget);
      const taken = new Set(runningOrFailed(trials).map(({ place }) => keyOf(space, place)));
      if (taken.size === 0 || !taken.has(keyOf(space, first))) return first;
      for (let i = 0; i < RESAMPLES + DRAWS_PER_TAKEN_POINT * taken.size; i++) {
        const place =
          i < RESAMPLES ? sampler.suggest(space, trials, source, budget) : anywhere(space.length, source);
        if (!taken.has(keyOf(space, place))) return place;
      }
      return first;
    },
  };
}

export const SAMPLERS: readonly Sampler[] = [random, hillClimb, halving, tpe, gp, cmaes, auto].map(
  withoutRepeats,
);
