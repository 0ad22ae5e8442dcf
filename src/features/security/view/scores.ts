/** The agents' accuracy now, and before the latest forgery that succeeded. */

import type { Sample } from "../../../analysis/run/samples.ts";
import { featureSample, type PlatformSample } from "../../../platform/cluster/index.ts";
import { manifest } from "../manifest.ts";
import type { SecuritySample } from "../readings.ts";

export interface Scores {
  readonly agents: number | null;
  /** Their control models keep the initial settings, so no vote reaches them. */
  readonly control: number | null;
  /** The agents' score in the last sample before the forgery took effect. */
  readonly beforeForgery: number | null;
}

export function readScores(samples: readonly Sample[]): Scores {
  const forgedIn = (sample: Sample | undefined): number =>
    (sample &&
      featureSample<SecuritySample | undefined>(sample.custom, manifest.platformFeature.id)?.lastForged) ??
    0;
  const meanOf = (sample: Sample | undefined, name: "accuracy" | "baseline"): number | null =>
    (sample && (sample.custom as PlatformSample)[name]?.mean) ?? null;
  const latest = Math.max(0, ...samples.map(forgedIn));
  const before = latest === 0 ? undefined : samples[samples.findIndex((one) => forgedIn(one) === latest) - 1];
  return {
    agents: meanOf(samples.at(-1), "accuracy"),
    control: meanOf(samples.at(-1), "baseline"),
    beforeForgery: meanOf(before, "accuracy"),
  };
}
