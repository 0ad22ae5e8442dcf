/**
 * Draws the features and the protocol with which a seed of a campaign runs the platform.
 *
 * Invariant: it draws from a stream of its own, so giving the result as options repeats the run.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import { WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";

export interface Drawn {
  /** Sorted. */
  readonly features: readonly string[];
  /** Absent where the default or the user's choice holds. */
  readonly protocol?: string;
}

/** Most interactions need two or three features, and a run costs more with each. */
const SIZES = [0, 1, 2, 2, 3, 3, 3, 3, 4, 4, 6, Number.POSITIVE_INFINITY];

export function drawnParameters({ features, protocol }: Drawn): Parameters {
  return { [WITH_PARAMETER]: features.join("+"), ...(protocol !== undefined && { protocol }) };
}

/** What `accepts` refuses, for a conflict or because of the user's settings, is passed over. */
export function drawFeatures(seed: number, given: Parameters, accepts: (drawn: Drawn) => boolean): Drawn {
  const prng = createPrng(seed, "features");
  const size = SIZES[prng.nextBelow(SIZES.length)] ?? 0;
  // Half of the seeds keep the default protocol.
  const protocol = PROTOCOLS[prng.nextBelow(2 * (PROTOCOLS.length - 1)) + 1];
  const isVaried = protocol !== undefined && !("protocol" in given) && accepts({ features: [], protocol });
  let drawn: Drawn = { features: [], ...(isVaried && { protocol }) };
  const shuffled = FEATURE_SUMMARIES.map(({ id }) => ({ id, key: prng.nextUnit() }));
  for (const { id } of shuffled.sort((a, b) => a.key - b.key)) {
    if (drawn.features.length >= size) break;
    const larger = { ...drawn, features: [...drawn.features, id].sort() };
    if (accepts(larger)) drawn = larger;
  }
  return drawn;
}

export interface Coverage {
  /** Seeds by feature, also for those that never ran. */
  readonly features: Readonly<Record<string, number>>;
  readonly seedsWithoutFeatures: number;
  /** Different pairs of features that ran together. */
  readonly pairs: number;
  /** Seeds by drawn protocol. */
  readonly protocols: Readonly<Record<string, number>>;
}

export function coverageOf(seeds: readonly Drawn[]): Coverage {
  const count = (names: readonly string[], has: (drawn: Drawn, name: string) => boolean) =>
    Object.fromEntries(names.map((name) => [name, seeds.filter((drawn) => has(drawn, name)).length]));
  const pairs = seeds.flatMap(({ features }) =>
    features.flatMap((first, index) => features.slice(index + 1).map((second) => `${first}+${second}`)),
  );
  const protocols = PROTOCOLS.filter((name) => seeds.some(({ protocol }) => protocol === name));
  return {
    features: count(FEATURE_SUMMARIES.map(({ id }) => id).sort(), ({ features }, id) =>
      features.includes(id),
    ),
    seedsWithoutFeatures: seeds.filter(({ features }) => features.length === 0).length,
    pairs: new Set(pairs).size,
    protocols: count(protocols, ({ protocol }, name) => protocol === name),
  };
}

export function coverageText({ features, seedsWithoutFeatures, pairs, protocols }: Coverage): string {
  const list = (counts: Coverage["features"]): string =>
    Object.entries(counts)
      .map(([name, seeds]) => `${name} ${seeds}`)
      .join(", ");
  const ofProtocols = list(protocols) && `seeds by drawn protocol: ${list(protocols)}\n`;
  const ofFeatures = list({ ...features, none: seedsWithoutFeatures });
  return `seeds by feature: ${ofFeatures}\npairs of features that ran together: ${pairs}\n${ofProtocols}`;
}
