/** Serving's rows on the Telemetry page: what the clients get, and the queues that explain it. */

import { FIGURES } from "#analysis/figures/named-figures.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { pluralize, SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import { fieldOf } from "#beam/world/faults/action.ts";
import {
  type ClientFigures,
  featureSample,
  type RequestFigures,
  readClientFigures,
  readInterests,
  type TelemetrySample,
} from "#mabeam/platform/index.ts";
import type {
  Aftermath,
  ColumnSpec,
  DeclareTelemetry,
  Mechanism,
  Moment,
  RowSpec,
  TelemetryDeclaration,
} from "#worker/telemetry-rows.ts";
import { flowText, outcomeText, worstFirst } from "#worker/views/board/request-mechanism.ts";
import {
  byNode,
  failureColumn,
  queueColumn,
  queueRow,
  requestRows,
} from "#worker/views/board/request-rows.ts";
import type { ServingParameters } from "../feature.ts";
import { batchCostUs } from "../model/batch-cost.ts";
import { METRICS } from "../model/metrics.ts";
import { varyingRate } from "../model/traffic-pattern.ts";

const figuresAt = ({ telemetry }: Moment): RequestFigures => featureSample(telemetry, "serving");

function batchColumn(clients: ClientFigures): ColumnSpec {
  return {
    title: "batch",
    hint: "The serving batch size that the node runs",
    unit: "count",
    read: byNode(clients, ({ concurrency }) => concurrency),
  };
}

/** The gateways' metric pauses while the traffic changes, so the row divides their capacity by what the clients sent. */
function headroomRow(limit: number | null): RowSpec {
  return {
    id: METRICS.headroom.id,
    title: FIGURES.headroom.name,
    figure: "headroom",
    hint: "capacity ÷ traffic",
    unit: METRICS.headroom.unit,
    ...(limit !== null && {
      limit: {
        value: limit,
        isMinimum: true,
        label: `limit ${limit}×`,
      },
    }),
    read(moment) {
      const { agreedCapacity, sent } = figuresAt(moment);
      return { headroom: agreedCapacity && sent ? agreedCapacity / sent : null };
    },
  };
}

/** The traffic follows its pattern except between an action that sets a rate and one that restores the load. */
function trafficShifts({ world, samples }: Run): NonNullable<TelemetryDeclaration["context"]> {
  const { trafficPattern, requestsPerSecond } = world.parameters as ServingParameters;
  if (trafficPattern !== "varying") return [];
  const changes = world.inputs.filter(
    ({ action }) => action.kind === "set_inference_load" || action.kind === "restore_inference_load",
  );
  const isOverridden = (atUs: number): boolean => {
    const last = changes.findLast((input) => input.atUs <= atUs);
    return last?.action.kind === "set_inference_load" || last?.atUs === atUs;
  };
  const rateAt = (atUs: number): number => Math.round(varyingRate(Number(requestsPerSecond), atUs));
  return samples.flatMap(({ atUs }) => {
    const [from, to] = [rateAt(atUs - 1), rateAt(atUs)];
    if (from === to || isOverridden(atUs)) return [];
    return {
      atS: atUs / SECOND_US,
      label: to < from ? "quiet period" : "busy period",
      text: `Traffic ${to < from ? "fell" : "rose"} by itself, from ${from} to ${to} requests a second.`,
    };
  });
}

export const declareTelemetry: DeclareTelemetry = (run) => {
  const { world } = run;
  const clients = readClientFigures(world.nodes);
  if (clients === undefined || clients.service) return { rows: [] };
  return {
    rows: [...requestRows(clients), queueRow(clients)],
    columns: [batchColumn(clients), queueColumn(clients), failureColumn(clients, "refused")],
    context: trafficShifts(run),
    explain: explainServing,
    offers: readInterests(world.nodes).flatMap(({ id, limit }) =>
      id === "headroom" ? headroomRow(limit) : [],
    ),
    variables: {
      inference_batch_size: "Serving batch size",
      inference_timeout_ms: "Timeout (ms)",
      inference_pool_size: "Pool size",
    },
    labelOf(action) {
      if (action.kind === "watch_prediction") return "your request";
      if (action.kind === "restore_inference_load") return "usual traffic";
      return action.kind === "set_inference_load"
        ? `traffic ${String(fieldOf(action, "requests"))}/s`
        : undefined;
    },
  };
};

// Serving's part of Why?: arrivals against capacity, the queues between them, and what the clients got.

interface Second extends RequestFigures {
  readonly atS: number;
  /** The one in force. */
  readonly batchSize: number;
  readonly gateways: number;
  readonly cutOff: number;
}

function secondOf({ atUs, telemetry }: Sample): Second {
  const figures: RequestFigures = featureSample(telemetry, "serving");
  const { values, nodes } = telemetry as TelemetrySample;
  const queues = figures.queues.filter((queue, at) => queue !== null && nodes[at] !== "paused");
  return {
    ...figures,
    atS: atUs / SECOND_US,
    batchSize: Number(values["inference_batch_size"] ?? queues[0]?.concurrency ?? 1),
    gateways: queues.length,
    cutOff: nodes.filter((state) => state === "cut_off").length,
  };
}

const batchMs = ({ batchSize }: Second): number => Math.round(batchCostUs(batchSize) / 1_000);

/** Requests a second, in full batches of the size in force. It is quoted only where no capacity was measured. */
const nominalRate = (second: Second): number =>
  Math.round((1_000 * second.gateways * second.batchSize) / batchMs(second));

function capacityText(second: Second): string {
  return `A batch of ${second.batchSize} takes about ${batchMs(second)} ms, so ${pluralize(second.gateways, "node")} can serve about ${formatCount(second.capacity ?? nominalRate(second))} requests a second.`;
}

/** A count of one second can exceed the capacity by this factor, because batches straddle its ends. */
const MARGIN = 1.1;

const waitingIn = ({ queues }: Second): number => sumBy(queues, (queue) => queue?.waiting ?? 0);

/** Requests that are lost with a node have ended too, so the counts alone do not show this. */
function isDraining(second: Second): boolean {
  const { sent, succeeded, failed, queues } = second;
  return succeeded + failed > sent && waitingIn(second) < sumBy(queues, (queue) => queue?.capacity ?? 0) / 2;
}

function overload(worst: Second, capacity: number | null): readonly Mechanism[] {
  const { succeeded, failed, queues } = worst;
  const refusal = failed > 0 ? " A request that finds its queue full, or waits too long, fails." : "";
  const isHelped =
    queues.some((queue) => (queue?.concurrency ?? 0) > worst.batchSize) ||
    succeeded > MARGIN * nominalRate(worst);
  const help = isHelped ? " Some nodes were already on larger batches." : "";
  const backlog = isDraining(worst)
    ? "The queues had filled, and were emptying again."
    : `By then the queues had filled: ${FIGURES.queue.format(waitingIn(worst))} requests waited there, and more were in batches or on the network.`;
  return [
    { cause: capacityText({ ...worst, capacity }) },
    {
      cause: `${flowText(worst)}${help}`,
      effect: `${backlog}${refusal}`,
    },
  ];
}

/** Why the worst second differs from the one before the action. Empty if the action has not touched serving. */
function causesOf({ action, incident }: Aftermath, before: Second, worst: Second): readonly Mechanism[] {
  const causes: Mechanism[] = [];
  if (worst.gateways < before.gateways)
    causes.push({
      effect: `The load balancer retries nothing, so a request that is under way to a lost node fails. Later ones go to the nodes that are left.`,
    });
  if (worst.cutOff > before.cutOff)
    causes.push({
      effect:
        "Serving needs no majority: a node answers with the model that it has, for as long as the load balancer reaches it.",
    });
  const isResized = action.target === "inference_batch_size" && worst.batchSize !== before.batchSize;
  const isLoad = action.kind === "set_inference_load" || action.kind === "restore_inference_load";
  // After a spike of under a second, no whole second has more arrivals than the cluster can serve.
  const isBacklog =
    isLoad &&
    Number(fieldOf(action, "requests")) > nominalRate(worst) &&
    isDraining(worst) &&
    Boolean(incident.impact?.harmedSeconds);
  if (
    worst.gateways > 0 &&
    (worst.sent > nominalRate(worst) || isBacklog) &&
    (isLoad || isResized || causes.length > 0)
  )
    return [
      ...overload(worst, isLoad ? (incident.impact?.capacityBefore ?? null) : worst.capacity),
      ...causes,
    ];
  if (isResized)
    causes.push({
      cause: `A batch is padded to its full size, so each took about ${batchMs(worst)} ms instead of ${batchMs(before)} ms. A request waits for the running batch, and then for its own.`,
    });
  if (isLoad)
    causes.push({
      cause: `In the second up to ${worst.atS} s, ${formatCount(worst.sent)} requests arrived. ${capacityText(worst)}`,
    });
  return causes;
}

function staleModel({ events }: Aftermath): readonly Mechanism[] {
  const [rescored] = eventsNamed(events, "serving.rescored");
  if (rescored === undefined) return [];
  const { version, percent } = rescored.data;
  return [
    {
      effect: `The served model does not learn: version ${version} scored ${percent}% on the changed data. Clients get it until a newer version passes its canary.`,
    },
  ];
}

export function explainServing(aftermath: Aftermath): readonly Mechanism[] {
  const [before, seconds] = [secondOf(aftermath.before), aftermath.after.map(secondOf)];
  const { action } = aftermath;
  // A second that ends just after a rollback still has the latency of the user's value.
  const withValue = seconds.filter(
    ({ batchSize }) => action.target === "inference_batch_size" && batchSize === fieldOf(action, "value"),
  );
  const ranked = (withValue.length > 0 ? withValue : seconds).toSorted(worstFirst);
  const [worst] = ranked;
  const last = seconds.at(-1);
  if (worst === undefined || last === undefined) return staleModel(aftermath);
  // The worst second may end after the cure, whose capacity explains nothing.
  const uncured =
    worst.failed > 0 && withValue.length === 0 ? [{ ...worst, batchSize: before.batchSize }] : [];
  const strained =
    [...ranked, ...uncured].find((one) => one.atS <= worst.atS && one.sent > nominalRate(one)) ?? worst;
  const causes = causesOf(aftermath, before, strained);
  const hasNewFailures = worst.failed > 0 && before.failed === 0;
  if (causes.length === 0 && !hasNewFailures) return staleModel(aftermath);
  const isRetuned =
    action.kind !== "force" && strained.sent > nominalRate(strained) && last.batchSize > strained.batchSize;
  return [
    ...causes,
    {
      effect: outcomeText(worst),
      response: isRetuned ? capacityText(last) : undefined,
    },
  ];
}
