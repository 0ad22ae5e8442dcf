/**
 * Telemetry: metric cards and curves. The cards show the metrics of all nodes merged, as their telemetry servers keep
 * them, next to what the kernel itself counts; the curves are drawn from the samples of each whole virtual second.
 *
 * Invariant: a card keeps its place. What will be measured is there from the start, without a value.
 */

import type { Run } from "../../analysis/run/run.ts";
import type { Sample } from "../../analysis/run/samples.ts";
import {
  definedMetrics,
  type MetricDefinition,
  type MetricReading,
  quantilesOf,
} from "../../platform/foundation/telemetry/index.ts";
import type { MetricCard, MetricSeries, TelemetryAssigns } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";
import { alertsOf } from "./alert-rows.ts";
import { perSecond, scenarioSeries, shownSamples, timeOf } from "./scenario-series.ts";

/** The metric whose mean over the agents leads all others. */
const ACCURACY = "agents.accuracy";
/** Known where there is a replicated log. */
const COMMITS = "raft.entries_committed";

export function createTelemetryView(): LiveView<"telemetry"> {
  let seen: Sample | undefined;
  let defined: readonly MetricDefinition[] = [];
  let curves: Pick<TelemetryAssigns, "timeS" | "series"> = { timeS: [], series: {} };
  return {
    name: "telemetry",
    render(run) {
      const last = run.samples.at(-1);
      const isDefined = defined.length > 0;
      if (!isDefined) defined = definitionsOf(run);
      if (last !== seen || isDefined !== defined.length > 0) {
        seen = last;
        curves = curvesOf(run, new Set(defined.map(({ id }) => id)));
      }
      const cards = cardsOf(run, last, defined);
      return { cards, ...curves, alerts: alertsOf(run) };
    },
  };
}

/** They are the same on all nodes; one that has not started yet knows none. */
function definitionsOf({ world }: Run): readonly MetricDefinition[] {
  for (const node of world.nodes) {
    const defined = definedMetrics(node);
    if (defined.length > 0) return defined;
  }
  return [];
}

function cardsOf(run: Run, last: Sample | undefined, defined: readonly MetricDefinition[]): MetricCard[] {
  // A gauge per agent would be ten cards of one name: their spread stands in the card of the mean.
  const readings = new Map(
    run.metrics().flatMap((one) => (Object.keys(one.labels).length === 0 ? [[one.id, one] as const] : [])),
  );
  const measured = defined
    .filter(({ kind }) => kind !== "gauge")
    .map((metric) => {
      const reading = readings.get(metric.id);
      readings.delete(metric.id);
      return reading === undefined ? unfedCard(metric) : cardOf(reading);
    });
  const accuracy = defined.some(({ id }) => id === ACCURACY) ? [accuracyCard(last)] : [];
  return [...accuracy, ...kernelCards(last), ...measured, ...[...readings.values()].map(cardOf)];
}

function kernelCards(last: Sample | undefined): MetricCard[] {
  return [
    card("kernel.processes", "Processes", "gauge", last?.processes, "", "Alive on all nodes."),
    card(
      "kernel.mailboxes",
      "Waiting messages",
      "gauge",
      last?.mailboxTotal,
      "",
      "In all mailboxes together.",
    ),
    card(
      "network.sent",
      "Messages sent",
      "counter",
      last?.messagesSent,
      "",
      "Between nodes, since the start.",
    ),
    card(
      "network.lost",
      "Messages lost",
      "counter",
      last?.messagesLost,
      "",
      "Dropped by loss, cuts and dead nodes.",
    ),
  ];
}

function accuracyCard(last: Sample | undefined): MetricCard {
  const percent = (share: number | undefined): number | undefined =>
    share === undefined ? undefined : Math.round(share * 1_000) / 10;
  const { mean, low, high } = last?.accuracy ?? {};
  const [lowest, highest] = [low, high].map((share) =>
    share === undefined ? "–" : `${percent(share)}\u00a0%`,
  );
  const hint = `Mean over the agents, on digits none has trained on. Lowest ${lowest}, highest ${highest}.`;
  return card(ACCURACY, "Held-out accuracy", "gauge", percent(mean), "%", hint);
}

// biome-ignore lint/complexity/useMaxParams: a table of cards reads best as rows
function card(
  id: string,
  title: string,
  kind: MetricCard["kind"],
  value: number | undefined,
  unit: string,
  hint: string,
): MetricCard {
  return { id, title, kind, value: value ?? null, unit, hint, quantiles: null };
}

/** What has never happened has happened zero times; what was never measured has no value. */
function unfedCard({ id, title, kind, unit, hint }: MetricDefinition): MetricCard {
  return { id, title, kind, value: kind === "counter" ? 0 : null, unit, hint, quantiles: null };
}

function cardOf(reading: MetricReading): MetricCard {
  const { id, title, kind, value, unit, hint } = reading;
  return { id, title, kind, value, unit, hint, quantiles: quantilesOf(reading) ?? null };
}

function curvesOf(run: Run, defined: ReadonlySet<string>): Pick<TelemetryAssigns, "timeS" | "series"> {
  const shown = shownSamples(run.samples);
  const rate = (pick: (sample: Sample) => number) => perSecond(shown, pick);
  const series: Record<string, MetricSeries> = scenarioSeries(run, shown);
  const add = (id: string, title: string, unit: string, lines: MetricSeries["lines"]): void => {
    series[id] = { id, title, unit, lines };
  };
  if (defined.has(ACCURACY)) {
    const percent = (pick: "mean" | "low" | "high") =>
      shown.map(({ accuracy }) => (accuracy === undefined ? null : Math.round(accuracy[pick] * 1_000) / 10));
    add("accuracy", "Held-out accuracy", "%", {
      mean: percent("mean"),
      lowest: percent("low"),
      highest: percent("high"),
    });
  }
  add("messages", "Messages between nodes", "per s", {
    sent: rate((sample) => sample.messagesSent),
    lost: rate((sample) => sample.messagesLost),
  });
  add("events", "Events handled", "per s", { events: rate((sample) => sample.events) });
  add("mailboxes", "Waiting messages", "", { waiting: shown.map((sample) => sample.mailboxTotal) });
  add("processes", "Processes alive", "", { processes: shown.map((sample) => sample.processes) });
  if (defined.has(COMMITS))
    add("commits", "Log entries committed", "per s", { committed: rate((sample) => sample.committed) });
  return { timeS: timeOf(shown), series };
}
