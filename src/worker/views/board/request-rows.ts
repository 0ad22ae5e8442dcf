/** The Telemetry page's rows and columns for any service with clients: what they get, and the queues that explain it. */

import { failedShareOf, isTooSlow } from "#analysis/cluster/picture-data.ts";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { nodeName } from "#beam/base/index.ts";
import type { ClientFigures, RequestFigures, TelemetrySample } from "#mabeam/platform/index.ts";
import type { ColumnSpec, Moment, RowSpec } from "../../telemetry-rows.ts";

export function byNode(
  { secondIn }: ClientFigures,
  read: (queue: NonNullable<RequestFigures["queues"][number]>) => number | null,
): RowSpec["read"] {
  return ({ telemetry }) =>
    Object.fromEntries(
      (telemetry as TelemetrySample).nodes.map((_, index) => {
        const queue = secondIn(telemetry).queues[index];
        return [nodeName(index), queue && read(queue)];
      }),
    );
}

export function queueRow(clients: ClientFigures): RowSpec {
  return {
    id: "queues",
    title: FIGURES.queue.name,
    figure: "queue",
    hint: "requests waiting",
    unit: "count",
    read: byNode(clients, ({ waiting }) => waiting),
    readFullness: byNode(
      clients,
      ({ waiting, computing, capacity }) => waiting / Math.max(1, capacity - computing),
    ),
  };
}

export function queueColumn(clients: ClientFigures): ColumnSpec {
  return { title: "queue", hint: FIGURES.queue.hint, unit: "count", read: queueRow(clients).read };
}

export function failureColumn(clients: ClientFigures, title: string): ColumnSpec {
  return {
    title,
    hint: "The share of its requests in the last whole second that the node refused or could not answer",
    unit: "share",
    troubleAbove: clients.errorBudget ?? 0,
    read: byNode(clients, ({ refusedShare }) => refusedShare),
  };
}

export function requestRows({
  secondIn,
  service,
  objectiveMs,
  errorBudget = 0,
}: ClientFigures): readonly RowSpec[] {
  const figuresAt = ({ telemetry }: Moment): RequestFigures => secondIn(telemetry);
  return [
    {
      id: "requests",
      title: FIGURES.requests.name,
      figure: "requests",
      hint: "per second",
      unit: "count",
      read: (moment) => ({
        answered: figuresAt(moment).succeeded,
        sent: figuresAt(moment).sent,
      }),
    },
    {
      id: "latency",
      title: "Latency",
      figure: "latency",
      hint: "at the clients",
      unit: "latency",
      limit: {
        value: objectiveMs,
        clause: service ? `too many answers took over ${objectiveMs} ms` : `${FIGURES.latency.name} was {}`,
        label: `objective ${objectiveMs} ms`,
      },
      // The objective of a user's service may allow more or fewer late answers than the p95 does.
      isMissed: service && ((moment) => isTooSlow(figuresAt(moment), objectiveMs)),
      read: (moment) => ({
        p95: figuresAt(moment).p95Ms,
        median: figuresAt(moment).medianMs,
      }),
    },
    {
      id: "failed",
      title: FIGURES.failed.name,
      figure: "failed",
      hint: "of those that ended",
      unit: "share",
      limit: { value: errorBudget, clause: "{} of requests failed" },
      read: (moment) => ({ failed: failedShareOf(figuresAt(moment)) }),
    },
  ];
}
