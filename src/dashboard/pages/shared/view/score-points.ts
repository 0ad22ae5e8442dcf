/** The agents' validation scores over time, for the charts of the Overview and of Agents. */

import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { type PlatformSample, readAccuracy, readAgentStates } from "#mabeam/platform/index.ts";
import { shownSamples } from "#worker/views/scenario-series.ts";

function platformOf({ custom }: Sample): PlatformSample {
  return custom as PlatformSample;
}

export type Point = Pick<PlatformSample, "accuracy" | "baseline" | "examples"> & { readonly atS: number };

/** The samples, and then the current figures if they are others, so that the chart ends on what every page shows. */
export function scorePointsOf({ samples, world: { nodes, nowUs } }: Run): readonly Point[] {
  const sampled = shownSamples(samples).map((sample) => ({
    ...platformOf(sample),
    atS: sample.atUs / 1_000_000,
  }));
  const [last, current] = [sampled.at(-1), readAccuracy(nodes)];
  if (
    last === undefined ||
    (current.accuracy?.mean === last.accuracy?.mean && current.baseline?.mean === last.baseline?.mean)
  )
    return sampled;
  const states = [...readAgentStates(nodes).values()];
  // The time of the newest validation stands still between validations, which spares the chart most redraws.
  const validatedS = Math.max(0, ...states.map(({ validatedUs }) => validatedUs)) / 1_000_000;
  const atS = validatedS > last.atS ? validatedS : nowUs / 1_000_000;
  const examples = states.reduce((sum, { learnt }) => sum + learnt.examples, 0);
  return [...sampled.filter((one) => one.atS < atS), { ...current, atS, examples }];
}
