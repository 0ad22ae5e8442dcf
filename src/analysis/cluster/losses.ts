/** What a run has lost: its clients' late or failed requests or, without clients, the bad events of its service's objectives. */

import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { World } from "#beam/world/world.ts";
import { listServiceObjectives, readClientFigures, readOutcomeTotals } from "#mabeam/platform/index.ts";
import type { Losses, Sample } from "../run/samples.ts";

/** The requests or events of one second, and those that were lost in it. */
export interface LossSecond {
  readonly sent: number;
  readonly lost: number;
}

/** Undefined in a run that has neither clients nor an objective beside those of its training. */
export function readLosses({ nodes }: Pick<World, "nodes">): Losses | undefined {
  const objectives = listServiceObjectives(nodes);
  const lateOrFailed = readClientFigures(nodes)?.readLateOrFailed(nodes);
  if (lateOrFailed === undefined && objectives.length === 0) return undefined;
  const totals = readOutcomeTotals(nodes);
  const sum = (side: "good" | "bad"): number => sumBy(objectives, ({ id }) => totals[id]?.[side] ?? 0);
  return { lost: lateOrFailed ?? sum("bad"), events: sum("good") + sum("bad") };
}

/** The second that ends with a sample. The open run and its variants are both counted by this function. */
export function countSecond(
  { nodes }: Pick<World, "nodes">,
  before: Losses | undefined,
  { losses, telemetry }: Pick<Sample, "losses" | "telemetry">,
): LossSecond {
  const since = (field: keyof Losses): number => (losses?.[field] ?? 0) - (before?.[field] ?? 0);
  const clients = telemetry === undefined ? undefined : readClientFigures(nodes)?.secondIn(telemetry);
  return { sent: clients?.sent ?? since("events"), lost: since("lost") };
}

/** Each sampled second, by its end. In a long run, the first of those that are still kept has the losses of all before it. */
export function readLossSeconds({
  world,
  samples,
}: {
  readonly world: World;
  readonly samples: readonly Sample[];
}): readonly (LossSecond & { readonly atS: number })[] {
  return samples.slice(1).map((sample, at) => ({
    atS: sample.atUs / SECOND_US,
    ...countSecond(world, samples[at]?.losses, sample),
  }));
}
