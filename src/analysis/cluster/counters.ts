/** The counters of a user's features. They show the effect of a team's changes on a service that has no `requests`. */

import { SECOND_US } from "#beam/base/index.ts";
import type { ScenarioChart } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { type CurvePoint, isAboutOwnSystem, readOwnService } from "#mabeam/platform/index.ts";
import type { Run } from "../run/run.ts";

export interface CounterSeries {
  readonly title: string;
  /** The count of each whole second, at its end. */
  readonly points: readonly CurvePoint[];
}

/** Empty unless the run is about such a service. */
export function listCounters({ scenario, nodes }: World): readonly ScenarioChart[] {
  if (!(scenario.hasTeamBesideService || isAboutOwnSystem(nodes)) || readOwnService(nodes)) return [];
  return (scenario.features ?? []).flatMap(({ charts = [] }) =>
    charts.filter(({ kind }) => kind === "count"),
  );
}

export function readCounterTotal(chart: ScenarioChart, { nodes }: World): number {
  return chart.read(nodes)["total"] ?? 0;
}

/** A node that goes down takes its share of a total with it, so that second has no point. */
function differentiate(totals: readonly CurvePoint[]): readonly CurvePoint[] {
  return totals.flatMap(([atS, total], at) => {
    const [beforeS, before] = totals[at - 1] ?? [0, 0];
    return atS - beforeS === 1 && total >= before ? [[atS, total - before] as const] : [];
  });
}

export function readCounterSeries({ world, samples }: Run): readonly CounterSeries[] {
  return listCounters(world).map(({ id, title }) => ({
    title,
    points: differentiate(samples.map(({ atUs, charts }) => [atUs / SECOND_US, charts[id]?.["total"] ?? 0])),
  }));
}
