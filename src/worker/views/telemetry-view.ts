/**
 * Telemetry: charts and metric cards, grouped by subsystem. The cards show the metrics of all nodes merged; charts and
 * sparklines are drawn from the samples of each whole virtual second.
 *
 * Invariant: a subsystem is listed with all its metrics or not at all, so a card keeps its place in it.
 */

import { eventIdText } from "#analysis/narration/why.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { metricDescription } from "#analysis/trials/wording.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { labelOf } from "#beam/world/messages.ts";
import { type AlertsReading, readAlertServers } from "#foundation/alerts/index.ts";
import { type MetricDefinition, type MetricReading, quantilesOf } from "#foundation/telemetry/index.ts";
import { shownMetrics } from "#mabeam/platform/index.ts";
import type { AlertRow, AlertRuleRow, AlertsAssigns, PastAlertRow } from "../assigns/alerts.ts";
import type { MetricCard, MetricSeries, Subsystem, TelemetryAssigns } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";
import { measurementBoard } from "./board/measurement-board.ts";
import { accuracyIn, perSecond, scenarioSeries, shownSamples, timeOf } from "./scenario-series.ts";

/** Defined where there are agents that learn. */
const ACCURACY = "agents.accuracy";
/** Defined where there is a replicated log. */
const COMMITS = "raft.entries_committed";
/** The newest samples, which a sparkline shows. */
const TREND_SAMPLES = 60;

/** By the first part of a metric's id, in display order. Others follow, named after that part. */
const SUBSYSTEM_TITLES: Readonly<Record<string, string>> = {
  scenario: "This scenario",
  agents: "Agents",
  raft: "Consensus",
  proposals: "Proposals",
  network: "Network",
  otp: "Runtime",
};

interface Curves extends Pick<TelemetryAssigns, "timeS" | "series"> {
  /** Series ids by subsystem. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
}

type Metric = Pick<MetricCard, "id" | "title" | "kind" | "unit" | "hint">;

export function createTelemetryView(): LiveView<"telemetry"> {
  let seen: Sample | undefined;
  let defined: readonly MetricDefinition[] = [];
  let curves: Curves = { timeS: [], series: {}, groups: {} };
  return {
    name: "telemetry",
    render(run, _driving, params, timeline) {
      const last = run.samples.at(-1);
      const isDefined = defined.length > 0;
      if (!isDefined) defined = definitionsOf(run);
      if (last !== seen || isDefined !== defined.length > 0) {
        seen = last;
        curves = curvesOf(run, new Set(defined.map(({ id }) => id)));
      }
      const { timeS, series, groups } = curves;
      const cards = [...networkCards(run), ...metricCards(run, defined, Object.keys(groups))];
      const board = measurementBoard(run, params, timeline);
      // An Elixir program's own charts mix the figures that have a row each.
      const subsystems = subsystemsOf(
        run.world.scenario.eventTotals ? { ...groups, scenario: [] } : groups,
        cards,
      );
      return { subsystems, cards, timeS, series, alerts: alertsOf(run), ...(board && { board }) };
    },
  };
}

/** They are the same on all nodes; one that has not started yet knows none. */
function definitionsOf({ world }: Run): readonly MetricDefinition[] {
  for (const node of world.nodes) {
    const defined = shownMetrics(node);
    if (defined.length > 0) return defined;
  }
  return [];
}

function subsystemOf({ id }: { readonly id: string }): string {
  return id.split(".")[0] ?? id;
}

function subsystemsOf(groups: Curves["groups"], cards: readonly MetricCard[]): Subsystem[] {
  return [...new Set([...Object.keys(SUBSYSTEM_TITLES), ...cards.map(subsystemOf)])]
    .map((key) => ({
      title: SUBSYSTEM_TITLES[key] ?? key.charAt(0).toUpperCase() + key.slice(1).replaceAll("_", " "),
      seriesIds: groups[key] ?? [],
      cardIds: cards.filter((card) => subsystemOf(card) === key).map(({ id }) => id),
    }))
    .filter(({ seriesIds, cardIds }) => seriesIds.length + cardIds.length > 0);
}

/** A subsystem without a chart, in which nothing has been measured, takes no part in this run and gets no cards. */
function metricCards(
  run: Run,
  defined: readonly MetricDefinition[],
  charted: readonly string[],
): MetricCard[] {
  // A gauge per agent would be ten cards of one name.
  const readings = run.metrics().filter(({ labels }) => Object.keys(labels).length === 0);
  const active = new Set([...charted, ...readings.map(subsystemOf)]);
  const expected = defined.filter((metric) => metric.kind !== "gauge" && active.has(subsystemOf(metric)));
  const metrics = new Map<string, Metric>([...expected, ...readings].map((metric) => [metric.id, metric]));
  const readingOf = new Map<string, MetricReading>(readings.map((reading) => [reading.id, reading]));
  return [...metrics.values()].map(({ id, title, kind, unit, hint }) => {
    const reading = readingOf.get(id);
    // What has never happened has happened zero times; what was never measured has no value.
    const unmeasured = kind === "counter" ? 0 : null;
    return {
      ...{ id, kind, unit },
      title: labelOf(title, run.world.scenario.messages),
      hint: labelOf(metricDescription(hint), run.world.scenario.messages),
      value: reading?.value ?? unmeasured,
      quantiles: (reading && quantilesOf(reading)) ?? null,
      trend: trendOf(run, kind, ({ metrics }) =>
        metrics === undefined ? null : (metrics[id] ?? unmeasured),
      ),
    };
  });
}

function networkCards(run: Run): MetricCard[] {
  const last = run.samples.at(-1);
  if (last === undefined || !usesNetwork(run)) return [];
  const counter = (
    id: string,
    title: string,
    hint: string,
    pick: (sample: Sample) => number,
  ): MetricCard => ({
    ...{ id, title, hint, kind: "counter", unit: "", quantiles: null },
    value: pick(last),
    trend: trendOf(run, "counter", pick),
  });
  return [
    counter("network.sent", "Messages sent", "Between nodes, since the start.", (one) => one.messagesSent),
    counter(
      "network.lost",
      "Messages lost",
      "Dropped by loss, partitions and dead nodes.",
      (one) => one.messagesLost,
    ),
  ];
}

/** Until the first second has been sampled, several nodes are expected to talk. */
function usesNetwork({ world, samples }: Run): boolean {
  return samples.length < 2 ? world.nodes.length > 1 : (samples.at(-1)?.messagesSent ?? 0) > 0;
}

/** Of a counter, its growth from sample to sample. It falls when a node loses its counts, which leaves a gap. */
function trendOf(
  run: Run,
  kind: MetricCard["kind"],
  pick: (sample: Sample) => number | null,
): (number | null)[] {
  const values = run.samples.slice(-TREND_SAMPLES - 1).map(pick);
  return values.slice(1).map((value, index) => {
    if (kind !== "counter" || value === null) return value;
    const growth = value - (values[index] ?? 0);
    return growth < 0 ? null : growth;
  });
}

function isRegression({ world }: Run): boolean {
  return world.scenario.baselines?.(world.nodes)?.metric === "r2";
}

function curvesOf(run: Run, defined: ReadonlySet<string>): Curves {
  const shown = shownSamples(run.samples);
  const rate = (pick: (sample: Sample) => number) => perSecond(shown, pick);
  const series: Record<string, MetricSeries> = scenarioSeries(run, shown);
  const hasLimits = (id: string): number => Number(series[id]?.limits !== undefined);
  const groups: Record<string, string[]> = {
    scenario: Object.keys(series).sort((a, b) => hasLimits(b) - hasLimits(a)),
  };
  const add = (subsystem: string, one: MetricSeries): void => {
    // A scenario's own chart of the same id wins.
    if (one.id in series) return;
    series[one.id] = one;
    groups[subsystem] = [...(groups[subsystem] ?? []), one.id];
  };
  if (defined.has(ACCURACY)) {
    const percent = (pick: "mean" | "low" | "high") =>
      shown
        .map(accuracyIn)
        .map((accuracy) => (accuracy === undefined ? null : Math.round(accuracy[pick] * 1_000) / 10));
    const lines = { mean: percent("mean"), lowest: percent("low"), highest: percent("high") };
    add("agents", {
      id: "accuracy",
      title: isRegression(run) ? "Validation R²" : "Validation accuracy",
      unit: "%",
      lines,
    });
  }
  if (defined.has(COMMITS)) {
    const lines = { committed: rate((sample) => sample.committed) };
    add("raft", { id: "commits", title: "Log entries committed", unit: "per s", lines });
  }
  if (usesNetwork(run)) {
    const lines = {
      sent: rate((sample) => sample.messagesSent),
      lost: rate((sample) => sample.messagesLost),
    };
    add("network", { id: "messages", title: "Messages between nodes", unit: "per s", lines });
  }
  const events = rate((sample) => sample.events);
  const waiting = shown.map((sample) => sample.mailboxTotal);
  const processes = shown.map((sample) => sample.processes);
  add("otp", { id: "events", title: "Events handled", unit: "per s", lines: { events } });
  add("otp", { id: "mailboxes", title: "Queued messages", unit: "", lines: { waiting } });
  add("otp", { id: "processes", title: "Processes alive", unit: "", lines: { processes } });
  return { timeS: timeOf(shown), series, groups };
}

// The alerts of a run as rows: rules with their current values, open alerts and recently resolved ones.

type Rule = AlertsReading["rules"][number];

/** Null in a run in which no node has rules. */
export function alertsOf(run: Run): AlertsAssigns | null {
  const servers = readAlertServers(run.world.nodes);
  if (servers.length === 0) return null;
  const labelled = <Row extends { readonly title: string }>(row: Row): Row => ({
    ...row,
    title: labelOf(row.title, run.world.scenario.messages),
  });
  return {
    rules: servers.flatMap((server) => server.rules.map((rule) => labelled(ruleRow(server, rule)))),
    open: servers.flatMap((server) => openRows(run, server).map(labelled)),
    lately: servers.flatMap(latelyRows),
  };
}

function ruleRow({ target, watches, book }: AlertsReading, rule: Rule): AlertRuleRow {
  const { id, title, when, threshold, unit, windowUs, forUs } = rule;
  const values = watches.flatMap((watch) => (watch.rule === id && watch.value !== null ? [watch.value] : []));
  const silences = book.silences.flatMap((silence) => (silence.rule === id ? [silence.untilUs] : []));
  const worst = when === "above" ? Math.max(...values) : Math.min(...values);
  return {
    rule: id,
    target,
    title,
    when,
    threshold,
    unit,
    windowS: windowUs / SECOND_US,
    forS: forUs / SECOND_US,
    value: values.length === 0 ? null : worst,
    open: book.open.filter((alert) => alert.rule === id).length,
    silentUntilUs: silences.length === 0 ? null : Math.max(...silences),
  };
}

function openRows(run: Run, { target, rules, book }: AlertsReading): readonly AlertRow[] {
  if (book.open.length === 0) return [];
  const calls = eventsOfNames(run.domain, "alerts.raised");
  return book.open.flatMap((alert) => {
    const rule = rules.find(({ id }) => id === alert.rule);
    if (rule === undefined) return [];
    const { subject, raisedUs, value, threshold } = alert;
    const call = calls.find(
      ({ atUs, data }) => atUs === raisedUs && data.rule === rule.id && data.subject === subject,
    );
    return [
      {
        id: `${target} ${rule.id} ${subject} ${raisedUs}`,
        rule: rule.id,
        target,
        subject,
        title: rule.title,
        when: rule.when,
        unit: rule.unit,
        raisedUs,
        value,
        threshold,
        isSilent: book.silences.some((silence) => silence.rule === rule.id && silence.subject === subject),
        event: call === undefined ? null : eventIdText(call.node, call.seq),
      },
    ];
  });
}

function latelyRows({ target, book }: AlertsReading): readonly PastAlertRow[] {
  return book.lately.map(({ rule, subject, raisedUs, resolvedUs }) => ({
    id: `${target} ${rule} ${subject} ${raisedUs}`,
    rule,
    subject,
    raisedUs,
    resolvedUs,
  }));
}
