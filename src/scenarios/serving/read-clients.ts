/**
 * `summary.serving` has what the clients outside the cluster saw in the whole run. Of the requests that were `sent`, each
 * that is no longer under way has `succeeded` or `failed`. `late` counts the successes that took longer than
 * `latencyObjectiveMs`, and `latencyMs` has the quantiles of all successes. `failures` has the causes: `noEndpoint` (503),
 * `connection` (502), `timeout` (504), `serverError` and `badRequest`. `source` names the feature that the stable version
 * came from, and `offers` says what became of each model that was offered. `headroom` is how many times
 * their present traffic the nodes could serve, or null without traffic.
 *
 * @format Run summary
 */

import { ensure } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { mergeHistograms, quantileOfHistogram, subtractHistogram } from "#beam/numeric/index.ts";
import { type ClientLoad, outsideNode, readServerState } from "#mabeam/platform/index.ts";
import { type Client, LEDGER } from "./model/client.ts";
import { WINDOW_US } from "./model/gateway-counts.ts";
import { CLIENT, REQUESTS_PER_SECOND_MAX } from "./model/names.ts";
import { type ClientCounts, countFailure, type FailureCause, NO_COUNTS } from "./model/traffic.ts";

/** Requests that are still under way are in `sent` only. */
export type ClientReading = ClientCounts & { readonly succeeded: number };

export function clientNode(nodes: readonly Node[]): Node {
  return ensure(
    nodes[0] && nodes[outsideNode(nodes[0]) ?? -1],
    "a run with serving has a node for its clients",
  );
}

/** Undefined while it is down. */
export function readClient(nodes: readonly Node[]): Client | undefined {
  return readServerState<Client>(clientNode(nodes), CLIENT);
}

export function loadOn(clients: Node, normal: number): ClientLoad {
  const perSecond = readServerState<Client>(clients, CLIENT)?.requestsPerSecond ?? normal;
  return { perSecond, normal, max: REQUESTS_PER_SECOND_MAX };
}

function combine(a: ClientCounts, b: ClientCounts, sign: 1 | -1): ClientReading {
  const causes = Object.keys(a.failures) as readonly FailureCause[];
  const failures = causes.map((cause) => [cause, a.failures[cause] + sign * b.failures[cause]]);
  const latencyUs = (sign === 1 ? mergeHistograms : subtractHistogram)(a.latencyUs, b.latencyUs);
  return {
    sent: a.sent + sign * b.sent,
    succeeded: latencyUs.count,
    failed: a.failed + sign * b.failed,
    late: a.late + sign * b.late,
    failures: Object.fromEntries(failures),
    latencyUs,
  };
}

/** Since the start of the run. The requests that a client had under way when it died have failed. */
export function readClients(nodes: readonly Node[]): ClientReading {
  const node = clientNode(nodes);
  const running = readServerState<Client>(node, CLIENT)?.log.name;
  let total: ClientReading = { ...NO_COUNTS, succeeded: 0 };
  for (const [name, facts] of Object.entries(node.observations.read())) {
    if (!name.startsWith(LEDGER)) continue;
    const counts = [...facts.values()].at(-1)?.at(-1) as ClientCounts;
    const lost = name === running ? 0 : counts.sent - counts.latencyUs.count - counts.failed;
    total = combine(total, countFailure(counts, "connection", lost), 1);
  }
  return total;
}

/** The requests that were sent, and those that ended, between two readings of a run. */
export function countsBetween(before: ClientCounts, after: ClientCounts): ClientReading {
  return combine(after, before, -1);
}

/** The last whole second; nothing while the client is not at work. */
export function readLastSecond(nodes: readonly Node[], nowUs: number): ClientReading {
  const node = clientNode(nodes);
  const client = readServerState<Client>(node, CLIENT);
  return client === undefined || node.localUs(nowUs - node.nowUs) - client.windowStartUs > 2 * WINDOW_US
    ? countsBetween(NO_COUNTS, NO_COUNTS)
    : countsBetween(client.atLastWindow, client.atWindow);
}

/** Of all requests that ended, where one that failed is infinitely slow. Null if there are none. */
export function latencyQuantileMs({ latencyUs, failed }: ClientCounts, p: number): number | null {
  const { count } = latencyUs;
  if (count + failed === 0) return null;
  const rank = Math.max(1, Math.ceil(p * (count + failed)));
  if (rank > count) return Number.POSITIVE_INFINITY;
  return quantileOfHistogram(latencyUs, (rank - 0.5) / count) / 1_000;
}
