/** The agents' accuracy around the latest forgery that succeeded. */

import type { Sample } from "../../../analysis/run/samples.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample, type PlatformSample } from "../../../platform/cluster/index.ts";
import { manifest } from "../manifest.ts";
import type { SecuritySample } from "../readings.ts";

const WINDOW_US = 30_000_000;
const BEFORE_FORGERY_US = 10_000_000;

export interface AccuracyHistory {
  readonly timeS: readonly number[];
  readonly agents: readonly (number | null)[];
  /** Their control models keep the initial settings, so no vote reaches them. */
  readonly control: readonly (number | null)[];
  /** The last sample before the forgery took effect. */
  readonly forgery: { readonly atS: number; readonly accuracy: number | null } | null;
}

export function readAccuracyHistory(samples: readonly Sample[]): AccuracyHistory {
  const forgedIn = (sample: Sample | undefined): number =>
    (sample &&
      featureSample<SecuritySample | undefined>(sample.custom, manifest.platformFeature.id)?.lastForged) ??
    0;
  const meanOf = ({ custom }: Sample, name: "accuracy" | "baseline"): number | null =>
    (custom as PlatformSample)[name]?.mean ?? null;
  const latest = Math.max(0, ...samples.map(forgedIn));
  const before = latest === 0 ? undefined : samples[samples.findIndex((one) => forgedIn(one) === latest) - 1];
  const nowUs = samples.at(-1)?.atUs ?? 0;
  const fromUs = Math.min(nowUs - WINDOW_US, (before?.atUs ?? nowUs) - BEFORE_FORGERY_US);
  const shown = shownSamples(samples.filter(({ atUs }) => atUs >= fromUs));
  return {
    timeS: timeOf(shown),
    agents: shown.map((sample) => meanOf(sample, "accuracy")),
    control: shown.map((sample) => meanOf(sample, "baseline")),
    forgery:
      before === undefined ? null : { atS: before.atUs / 1_000_000, accuracy: meanOf(before, "accuracy") },
  };
}
