/** The rows that every run of the platform offers: its own figures, and each metric of the nodes, read from the scrapes. */

import { readExportedId } from "#analysis/exports/exported-ids.ts";
import { inBaseUnit } from "#analysis/exports/prometheus-names.ts";
import { type Scrape, seriesOf } from "#analysis/exports/scrape.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { MetricDefinition } from "#foundation/telemetry/index.ts";
import {
  featureSample,
  type MessageCounts,
  ownTeamOf,
  type PlatformSample,
  readMetric,
  shownMetrics,
  TEAM_RESULTS,
  type TelemetrySample,
} from "#mabeam/platform/index.ts";
import {
  type ColumnSpec,
  growthOf,
  type Moment,
  type RowReading,
  type RowSpec,
} from "#worker/telemetry-rows.ts";
import { METRICS } from "../../shared/view/messages.ts";

interface Total {
  readonly sum: number;
  readonly count: number;
}

type ByNode = ReadonlyMap<string, Total>;

/** Unpacking a scrape is costly, and every frame reads the same ones. */
const unpacked = new WeakMap<Scrape, Map<string, ByNode>>();

/** The series of one name, added up over their other labels. A link counts for the node that sends. */
function scraped({ scrape }: Sample, name: string): ByNode {
  if (scrape === undefined) return new Map();
  const known = unpacked.get(scrape) ?? new Map<string, ByNode>();
  const cached = known.get(name);
  if (cached !== undefined) return cached;
  const totals = new Map<string, Total>();
  for (const { labels, value } of seriesOf(scrape, (one) => one === name)) {
    const node = labels[0]?.[1] ?? "";
    const { sum = 0, count = 0 } = totals.get(node) ?? {};
    totals.set(node, { sum: sum + value, count: count + 1 });
  }
  unpacked.set(scrape, known.set(name, totals));
  return totals;
}

function levels(moment: Moment, name: string): Readonly<Record<string, number>> {
  return Object.fromEntries([...scraped(moment, name)].map(([node, { sum }]) => [node, sum]));
}

/**
 * A counter's increase since the previous sample, by node. As in Prometheus, a counter that has fallen has
 * started again from zero.
 */
function increases(moment: Moment, name: string): Readonly<Record<string, number>> {
  if (moment.previous === undefined) return {};
  const earlier = scraped(moment.previous, name);
  return Object.fromEntries(
    [...scraped(moment, name)].map(([node, { sum }]) => {
      const before = earlier.get(node)?.sum ?? 0;
      return [node, sum < before ? sum : sum - before];
    }),
  );
}

/** What a histogram has recorded in the last second. Its sum may fall without a restart, so the count tells one. */
function recorded(moment: Moment, name: string): ByNode {
  const { previous = moment } = moment;
  const totalOn = (sample: Sample, node: string): Total => ({
    sum: scraped(sample, `${name}_sum`).get(node)?.sum ?? 0,
    count: scraped(sample, `${name}_count`).get(node)?.sum ?? 0,
  });
  return new Map(
    [...scraped(moment, `${name}_count`).keys()].map((node) => {
      const [before, now] = [totalOn(previous, node), totalOn(moment, node)];
      return [
        node,
        now.count < before.count ? now : { sum: now.sum - before.sum, count: now.count - before.count },
      ];
    }),
  );
}

function summed(readByNode: (moment: Moment) => RowReading): Pick<RowSpec, "read" | "readByNode"> {
  return { readByNode, read: (moment) => ({ total: sumBy(Object.values(readByNode(moment)), Number) }) };
}

type Metric = Pick<MetricDefinition, "id" | "title" | "kind" | "unit">;

/** Rows round the figures of these units to whole numbers, which a metric's mean must not be. */
const EXACT_UNITS = new Map([
  ["share", "%"],
  ["count", ""],
  ["latency", ""],
]);

/** Shares and times do not add up. */
const AVERAGED_UNITS = new Set(["share", "%", "latency", "µs", "ms", "s"]);

function metricRow(metric: Metric, exportedId: string): RowSpec {
  const { id, title, kind } = metric;
  const unit = EXACT_UNITS.get(metric.unit) ?? metric.unit;
  const [{ name }, { divisor }] = [inBaseUnit({ ...metric, id: exportedId }), inBaseUnit({ id, unit })];
  const sumOf = (read: typeof levels, series: string) =>
    summed((moment) =>
      Object.fromEntries(Object.entries(read(moment, series)).map(([node, one]) => [node, one * divisor])),
    );
  if (kind === "counter")
    return { id, title, unit, hint: "per second", ...sumOf(increases, `${name}_total`) };
  if (kind === "gauge" && !AVERAGED_UNITS.has(metric.unit))
    return { id, title, unit, hint: "total", ...sumOf(levels, name) };
  const totalsAt = (moment: Moment): ByNode => (kind === "gauge" ? scraped : recorded)(moment, name);
  const meanOf = (totals: readonly Total[]): number | null => {
    const count = sumBy(totals, (one) => one.count);
    return count === 0 ? null : (divisor * sumBy(totals, (one) => one.sum)) / count;
  };
  return {
    ...{ id, title, unit, hint: kind === "gauge" ? "mean" : "mean of each second" },
    read: (moment) => ({ mean: meanOf([...totalsAt(moment).values()]) }),
    readByNode: (moment) =>
      Object.fromEntries([...totalsAt(moment)].map(([node, one]) => [node, meanOf([one])])),
  };
}

/** A metric with the title of another row is a different measure, so it gets its id too. */
export function metricRows(run: Run, others: readonly Pick<RowSpec, "id" | "title">[]): readonly RowSpec[] {
  const metrics: readonly Metric[] = [...run.world.nodes.flatMap(shownMetrics), ...run.metrics()];
  return [...new Map(metrics.map((one) => [one.id, one])).values()]
    .filter(({ id }) => !others.some((row) => row.id === id))
    .map((metric) => metricRow(metric, readExportedId(run.world, metric.id)))
    .map((row) =>
      others.some(({ title }) => title === row.title) ? { ...row, title: `${row.title} (${row.id})` } : row,
    );
}

const mailboxes = (moment: Moment): RowReading => levels(moment, "mabeam_mailbox_messages");
const processes = (moment: Moment): RowReading => levels(moment, "mabeam_processes");

/** The columns of the table of nodes, in a run whose features declare none. */
export const RUNTIME_COLUMNS: readonly ColumnSpec[] = [
  { title: "processes", hint: "Living processes", unit: "count", read: processes },
  { title: "mailboxes", hint: "Messages waiting in mailboxes", unit: "count", read: mailboxes },
];

/** What the agents do: the messages of a user's own, or else how well they have learnt. */
export function teamRow({ world }: Run): RowSpec {
  if (ownTeamOf(world.nodes[0])) {
    const rateOf = (moment: Moment, count: keyof MessageCounts): number | null =>
      growthOf(moment, ({ telemetry }) => featureSample<MessageCounts>(telemetry, TEAM_RESULTS.id)[count]);
    return {
      id: "team-messages",
      title: "Your agents' messages",
      hint: "per second",
      unit: "count",
      read: (moment) => ({ sent: rateOf(moment, "sent"), lost: rateOf(moment, "lost") }),
    };
  }
  const metric = readMetric(world.nodes);
  return {
    id: "accuracy",
    title: `Validation ${METRICS[metric].name}`,
    hint: "of the running agents",
    ...(metric === "accuracy" ? { unit: "%", figure: metric } : { unit: "" }),
    read({ custom }) {
      const [{ accuracy }, factor] = [custom as PlatformSample, metric === "accuracy" ? 100 : 1];
      return { mean: accuracy && factor * accuracy.mean, lowest: accuracy && factor * accuracy.low };
    },
  };
}

export function platformRows(run: Run): readonly RowSpec[] {
  const rate = { hint: "per second", unit: "count" };
  return [
    teamRow(run),
    {
      id: "commits",
      title: "Raft commits",
      ...rate,
      read: (moment) => ({ committed: growthOf(moment, ({ committed }) => committed) }),
    },
    { id: "mailboxes", title: "Mailboxes", hint: "messages waiting", unit: "count", ...summed(mailboxes) },
    {
      id: "agents",
      title: "Agents running",
      hint: "in the cluster",
      unit: "count",
      read: ({ custom }) => ({ running: (custom as PlatformSample).running }),
    },
    {
      id: "ballots",
      title: "Ballots",
      hint: "of the newest vote",
      unit: "count",
      read: ({ telemetry }) => (telemetry as TelemetrySample).ballots,
    },
    {
      id: "messages",
      title: "Messages sent",
      ...rate,
      ...summed((moment) => increases(moment, "mabeam_network_messages_sent_total")),
    },
    {
      id: "lost",
      title: "Messages lost",
      ...rate,
      ...summed((moment) => increases(moment, "mabeam_network_messages_lost_total")),
    },
    { id: "processes", title: "Processes", hint: "alive", unit: "count", ...summed(processes) },
    {
      id: "events",
      title: "Events handled",
      ...rate,
      read: (moment) => ({ events: growthOf(moment, ({ events }) => events) }),
    },
  ];
}
