/** A scenario's charts as time series, from the samples taken at every whole virtual second. */

import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { labelOf } from "#beam/world/messages.ts";
import type { MetricSeries } from "../assigns/views.ts";

/** Points of a curve; the samples are thinned evenly beyond that. */
const POINTS_MAX = 300;

export function shownSamples(samples: readonly Sample[]): readonly Sample[] {
  const stride = Math.max(1, Math.ceil(samples.length / POINTS_MAX));
  return samples.filter((_, i) => (samples.length - 1 - i) % stride === 0);
}

/** The axis all curves of these samples share, in virtual seconds. */
export function timeOf(shown: readonly Sample[]): readonly number[] {
  return shown.map(({ atUs }) => atUs / SECOND_US);
}

/** How fast a count grows from sample to sample. */
export function perSecond(shown: readonly Sample[], pick: (sample: Sample) => number): (number | null)[] {
  return shown.map((sample, i) => {
    const before = shown[i - 1];
    if (before === undefined || sample.atUs === before.atUs) return null;
    return ((pick(sample) - pick(before)) * SECOND_US) / (sample.atUs - before.atUs);
  });
}

/** The series by chart id. A chart is listed even before it has a line, so that it keeps its position. */
export function scenarioSeries(
  { samples, world }: Run,
  shown: readonly Sample[],
): Record<string, MetricSeries> {
  const series: Record<string, MetricSeries> = {};
  for (const { id, title, unit, kind, limits = [] } of world.scenario.charts ?? []) {
    const levelOf = (sample: Sample, name: string): number | null => sample.charts[id]?.[name] ?? null;
    const names = Object.keys(samples.at(-1)?.charts[id] ?? {});
    const lines = names.map((name) => [
      name,
      kind === "count"
        ? // A count falls when a node loses its share, which leaves a gap.
          perSecond(shown, (sample) => levelOf(sample, name) ?? 0).map((rate) =>
            rate !== null && rate < 0 ? null : rate,
          )
        : shown.map((sample) => levelOf(sample, name)),
    ]);
    const those = (areLimits: boolean) =>
      Object.fromEntries(
        lines
          .filter(([name]) => limits.includes(name as string) === areLimits)
          .map(([name, values]) => [labelOf(name as string, world.scenario.messages), values]),
      ) as MetricSeries["lines"];
    series[id] = {
      id,
      title,
      unit,
      lines: those(false),
      ...(limits.length > 0 ? { limits: those(true) } : {}),
    };
  }
  return series;
}

/** On the platform, the mean over the running agents, as on its own pages; elsewhere over each agent's last report. */
export function accuracyIn({ custom, accuracy }: Sample): Sample["accuracy"] {
  const own = custom as
    | { readonly accuracy?: Sample["accuracy"] | null; readonly baseline?: unknown }
    | undefined;
  return own?.baseline === undefined ? accuracy : (own.accuracy ?? undefined);
}
