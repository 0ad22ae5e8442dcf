/** Telemetry and Why? for a user's service, from the roles of its metrics. */

import { formatCount } from "#analysis/figures/numbers.ts";
import { trafficFactorOf } from "#analysis/run/action-role.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { type ClientFigures, type RequestFigures, readClientFigures } from "#mabeam/platform/index.ts";
import type { Aftermath, DeclareTelemetry, Mechanism } from "#worker/telemetry-rows.ts";
import { flowText, outcomeText, worstFirst } from "#worker/views/board/request-mechanism.ts";
import {
  byNode,
  failureColumn,
  queueColumn,
  queueRow,
  requestRows,
} from "#worker/views/board/request-rows.ts";

export const declareTelemetry: DeclareTelemetry = ({ world }) => {
  const clients = readClientFigures(world.nodes);
  if (clients?.service === undefined) return { rows: [] };
  const { hasQueue } = clients.service;
  return {
    rows: [...requestRows(clients), ...(hasQueue ? [queueRow(clients)] : [])],
    columns: [
      {
        title: "p95",
        hint: "The p95 latency that the node recorded in the last whole second",
        unit: "latency",
        readTrouble: byNode(clients, ({ isSlow }) => Number(isSlow)),
        read: byNode(clients, ({ p95Ms }) => p95Ms),
      },
      ...(hasQueue ? [queueColumn(clients)] : []),
      failureColumn(clients, "failed"),
    ],
    explain: (aftermath) => explainRequests(clients, aftermath),
    labelOf(action) {
      const factor = trafficFactorOf(world, action);
      return factor === undefined ? undefined : factor === 1 ? "normal traffic" : `${factor}× traffic`;
    },
  };
};

/** The worst second of an incident against the one before it. The service's code is unknown, so only measurements are told. */
export function explainRequests(
  { secondIn }: ClientFigures,
  { incident, before, after }: Pick<Aftermath, "incident" | "before" | "after">,
): readonly Mechanism[] {
  const secondOf = ({ atUs, telemetry }: Sample) => ({ ...secondIn(telemetry), atS: atUs / SECOND_US });
  const { cause, impact, status } = incident;
  const [earlier, seconds] = [secondOf(before), after.map(secondOf)];
  const [worst, last] = [seconds.toSorted(worstFirst)[0], seconds.at(-1)];
  const isTraffic = cause.kind === "action" && cause.retunes === "live";
  if (worst === undefined || last === undefined || !(isTraffic || impact?.harmedSeconds)) return [];
  // The latency is often highest while the queues drain, which is after the overload.
  const overloaded = worst.failed > 0 ? worst : (seconds.toSorted(mostUnservedFirst)[0] ?? worst);
  const capacity = (rate: number | null = null): string =>
    rate === null ? "" : ` The cluster could answer ${formatCount(rate)} requests a second.`;
  return [
    {
      cause: `Before, the clients sent ${formatCount(earlier.sent)} requests a second.${capacity(impact?.capacityBefore)}`,
    },
    { cause: flowText(overloaded), effect: queueText(overloaded) },
    {
      effect: outcomeText(worst),
      response:
        status === "fixed" && last !== worst ? outcomeText(last) + capacity(last.agreedCapacity) : undefined,
    },
  ];
}

function mostUnservedFirst(a: RequestFigures, b: RequestFigures): number {
  return b.sent - b.succeeded - (a.sent - a.succeeded);
}

function queueText({ queues }: RequestFigures): string | undefined {
  const lengths = queues.map((queue) => queue?.waiting ?? 0);
  const total = sum(lengths);
  if (total < 2) return undefined;
  const place = lengths.includes(total) ? `the queue of ${nodeName(lengths.indexOf(total))}` : "the queues";
  return `By then, ${formatCount(total)} requests waited in ${place}.`;
}
