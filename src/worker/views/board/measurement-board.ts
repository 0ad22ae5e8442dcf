/** The Telemetry rows of an Elixir program: one for each measurement of its `:telemetry` events, and one for each event's rate. */

import { listRecent } from "#analysis/faults/fault.ts";
import { listEventNames, listMeasurements, selectTotals } from "#analysis/run/measurements.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { EventTotalsByNode } from "#beam/world/telemetry-totals.ts";
import type { Board } from "../../assigns/board.ts";
import type { MetricSeries } from "../../assigns/views.ts";
import type { ViewParams } from "../../live-view.ts";
import { growthOf, type Moment, type RowReading, type RowSpec } from "../../telemetry-rows.ts";
import { shownSamples } from "../scenario-series.ts";
import { idsIn, spanOf } from "./params.ts";
import { renderRow, sampledMoments } from "./read-rows.ts";

const OPENING_ROWS_MAX = 12;
const MARKS_MAX = 100;
const RATE_PREFIX = "events:";

/** Undefined until the program has executed an event. */
export function measurementBoard(
  run: Run,
  params: ViewParams,
  timeline: Timeline | undefined,
): Board | undefined {
  const { world, samples } = run;
  const eventTotals = world.scenario.eventTotals?.(world);
  const specs = rowSpecs(eventTotals ?? [], samples.at(-1));
  // The page must not change its form when a click on it rewinds to before the first event.
  const isExpected = world.scenario.charts !== undefined && timeline?.isPast === true;
  if (eventTotals === undefined || (specs.length === 0 && !isExpected)) return undefined;
  const nowS = world.nowUs / SECOND_US;
  const latestS = Math.max(nowS, (timeline?.branch.frontier.nowUs ?? 0) / SECOND_US);
  const span = spanOf(params, nowS, latestS);
  const moments = sampledMoments(run, span, (last) => ({ ...last, atUs: world.nowUs, eventTotals }));
  const all = specs.map(({ id }) => id);
  // The start of a span has the rate of its stop.
  const opening = all.filter((id) => !(id.endsWith(".start") && all.includes(id.replace(/start$/, "stop"))));
  const ids = [...opening.slice(0, OPENING_ROWS_MAX), ...idsIn(params, "add")];
  const isShown = ({ id }: RowSpec): boolean => ids.includes(id) && !idsIn(params, "hide").includes(id);
  return {
    ...{ nowS, latestS, span, nodes: [], columns: [], alerts: [] },
    timeS: moments.map(({ atUs }) => atUs / SECOND_US),
    rows: specs
      .filter(isShown)
      .map((spec) =>
        renderRow(spec, moments, idsIn(params, "split").includes(spec.id), world.scenario.outsideNode),
      ),
    offers: specs.filter((spec) => !isShown(spec)).map(({ id, title, hint }) => ({ id, title, hint })),
    happenings: listRecent(run.faults, MARKS_MAX)
      .map(({ fromUs, label }) => ({ atS: fromUs / SECOND_US, kind: "action" as const, label, text: label }))
      .filter(({ atS }) => atS >= span[0] && atS <= span[1]),
  };
}

/** Adds a chart for each measurement. */
export function withMeasurementSeries(
  { world, samples }: Run,
  series: Readonly<Record<string, MetricSeries>>,
): Readonly<Record<string, MetricSeries>> {
  const eventTotals = world.scenario.eventTotals?.(world);
  if (eventTotals === undefined) return series;
  const measurements = rowSpecs(eventTotals, undefined).filter(({ id }) => !id.startsWith(RATE_PREFIX));
  const charts = measurements.slice(0, OPENING_ROWS_MAX).map(({ id, title, unit, read }) => {
    const mean = shownSamples(samples).map(
      (sample) => read({ ...sample, previous: undefined })["mean"] ?? null,
    );
    return [id, { id, title, unit, lines: { mean } }] as const;
  });
  return { ...Object.fromEntries(charts), ...series };
}

function rowSpecs(eventTotals: EventTotalsByNode, lastSample: Sample | undefined): readonly RowSpec[] {
  const readers = (
    read: (moment: Moment, node?: number) => RowReading,
  ): Pick<RowSpec, "read" | "readByNode"> => ({
    read: (moment) => read(moment),
    ...(eventTotals.length > 1 && {
      readByNode: (moment: Moment) =>
        Object.fromEntries(
          eventTotals.map((_, node) => [nodeName(node), Object.values(read(moment, node))[0]]),
        ),
    }),
  });
  const measurements = listMeasurements(eventTotals).map(({ name, unit, read }): RowSpec => {
    return { id: idOf(name), title: name, hint: "", unit, ...readers(read) };
  });
  const rates = listEventNames(eventTotals).map((event): RowSpec => {
    const reading = readers((moment, node) => {
      // A rate needs a whole second, so the present has that of the last one.
      const whole = lastSample && moment.atUs > lastSample.atUs ? { ...moment, ...lastSample } : moment;
      return {
        events: growthOf(whole, (sample) => sumBy(selectTotals(sample, event, node), ({ count }) => count)),
      };
    });
    return {
      id: RATE_PREFIX + idOf(event),
      title: event,
      hint: "events per second",
      unit: "count",
      ...reading,
    };
  });
  return [...measurements, ...rates];
}

/** A link separates ids with commas. */
const idOf = (name: string): string => name.replaceAll(",", "%2C");
