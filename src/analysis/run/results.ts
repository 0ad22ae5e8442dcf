/**
 * Reads a run's results: its scenario's own, then one for each line of its charts, and for each `:telemetry` measurement. They need
 * no samples, so lean (unrecorded) runs have them too.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { labelOf } from "#beam/world/messages.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import type { ScenarioChart } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { listMeasurements } from "./measurements.ts";
import type { Sample } from "./samples.ts";

/** The start of the id of each result that is a `:telemetry` measurement. */
export const MEASUREMENT_FAMILY = "telemetry_measurements";

const PER_SECOND = / ?per s$/;

/** The results at the world's current time, the most important first. */
export function readResults(world: World): readonly RunResult[] {
  const charts = Object.fromEntries(
    (world.scenario.charts ?? []).map(({ id, read }) => [id, read(world.nodes)]),
  );
  const results = world.scenario.results?.(world) ?? [];
  const eventTotals = world.scenario.eventTotals?.(world) ?? [];
  return resultsIn(world, { atUs: world.nowUs, charts, results, eventTotals });
}

/** The results at the time of a sample, which a run takes at each whole virtual second. */
export function resultsIn(
  world: World,
  {
    atUs,
    charts,
    results = [],
    eventTotals = [],
  }: Pick<Sample, "atUs" | "charts" | "results" | "eventTotals">,
): readonly RunResult[] {
  const lines = (world.scenario.charts ?? []).flatMap((chart) =>
    chart.hasNoResults ? [] : chartResults(world, chart, charts[chart.id] ?? {}, atUs),
  );
  const measurements = listMeasurements(eventTotals).map(({ name, unit, read }): RunResult => {
    const value = read({ eventTotals })["mean"] ?? null;
    return { id: `${MEASUREMENT_FAMILY}/${name}`, title: name, unit, kind: "final", value };
  });
  return [...results, ...lines, ...measurements].map((one) =>
    Number.isFinite(one.value) ? one : { ...one, value: null },
  );
}

function chartResults(
  { scenario }: World,
  { id, title, unit, kind, better, limits = [] }: ScenarioChart,
  lines: Readonly<Record<string, number>>,
  atUs: number,
): readonly RunResult[] {
  // A counter is normally reported as its total. If its rate has a unit of its own, such as a load in %, the mean rate is reported.
  const isMean = kind === "count" && !PER_SECOND.test(unit);
  return Object.entries(lines)
    .filter(([line]) => !limits.includes(line))
    .map(([line, value]) => {
      const label = labelOf(line, scenario.messages);
      const isPlain = line === "total" || title.toLowerCase().includes(label.toLowerCase());
      return {
        id: `${id}/${line}`,
        title: isPlain && Object.keys(lines).length === 1 ? title : `${title}: ${label}`,
        unit: kind === "count" ? unit.replace(PER_SECOND, "") : unit,
        kind: kind === "level" ? "final" : isMean ? "mean" : "total",
        ...(better && { better }),
        value: isMean ? (value * SECOND_US) / atUs : value,
      };
    });
}
