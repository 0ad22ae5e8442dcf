/** Reads the registry, the traffic and the user's requests, for the page and for `--summary`. Reading never changes a run. */

import type { Node } from "#beam/kernel/index.ts";
import { quantileOfHistogram, quantiles, sumBy } from "#beam/numeric/index.ts";
import { MODEL_SOURCES, readServerState, readTeam } from "#mabeam/platform/index.ts";
import { errorRate } from "./model/canary-analysis.ts";
import type { Exchange } from "./model/exchanges.ts";
import type { Gateway } from "./model/gateway.ts";
import { type GatewayCounts, WINDOW_US } from "./model/gateway-counts.ts";
import { trafficOf } from "./model/headroom.ts";
import { type Outcome, talliesOf } from "./model/measurement.ts";
import { GATEWAY, MODEL_REGISTRY, REPLICAS, TRACKS, type Track } from "./model/names.ts";
import { type Registry, whyNotWanted } from "./model/registry.ts";
import type { Replica } from "./model/replica.ts";
import { candidateOf, type Machines } from "./model/source-publisher.ts";
import type { ClientCounts } from "./model/traffic.ts";
import { readClient, readClients, readLastSecond } from "./read-clients.ts";

/** As the most advanced Raft server has it; undefined while none is running. */
export function readRegistry(nodes: readonly Node[]): Registry | undefined {
  return (readTeam(nodes) as unknown as Record<string, Registry | undefined>)[MODEL_REGISTRY];
}

/** The field names are a public format. */
export interface SourceReading {
  /** The id of the feature. */
  readonly source: string;
  /** What it offers now, and that model's validation score; null while it has none. */
  readonly offer: string | null;
  readonly score: number | null;
  /** What the registry makes of the offer. */
  readonly status: string;
}

/** None if the agents publish their own models, and while no Raft server is running. */
export function readSources(nodes: readonly Node[]): readonly SourceReading[] {
  const [node, registry] = [nodes[0], readRegistry(nodes)];
  if (node === undefined || registry === undefined) return [];
  const machines = readTeam(nodes) as unknown as Machines;
  return MODEL_SOURCES.valuesIn(node).map((source) => {
    const candidate = candidateOf(source, machines);
    const status = candidate && (whyNotWanted(registry, candidate) ?? "it is about to be published");
    const offer = source.offer(machines[source.machine]);
    return {
      source: source.id,
      offer: offer?.label ?? null,
      score: offer?.score ?? null,
      status: status ?? "no model yet",
    };
  });
}

export function readAll<S>(nodes: readonly Node[], name: string): readonly S[] {
  return nodes.flatMap((node) => readServerState<S>(node, name) ?? []);
}

/** The user's requests that the running client remembers, the newest last. */
export function readExchanges(nodes: readonly Node[]): readonly Exchange[] {
  return readClient(nodes)?.exchanges ?? [];
}

function quantileMs({ latencyUs }: ClientCounts, p: number): number | null {
  return latencyUs.count === 0 ? null : Math.round(quantileOfHistogram(latencyUs, p) / 1_000);
}

export interface TrackSample {
  readonly version: number | null;
  readonly scored: number;
  readonly error: number | null;
  readonly p95Ms: number | null;
}

/** The last whole second. The tracks are measured by the gateways, and the rest outside the cluster. */
export type ServingSample = Readonly<Record<Track, TrackSample>> & {
  readonly succeeded: number;
  readonly failed: number;
  readonly p95Ms: number | null;
  /** When the newest of the gateways' seconds ended; null without any. */
  readonly windowEndS: number | null;
  /** The wrong answers of each canary. One can follow another within a second. */
  readonly canaries: readonly { readonly version: number; readonly wrong: number }[];
};

function countWrongByCanary(outcomes: readonly Outcome[]): ServingSample["canaries"] {
  const wrong = new Map<number, number>();
  for (const { track, canary, error } of outcomes)
    if (track === "canary" && canary !== null) wrong.set(canary, (wrong.get(canary) ?? 0) + (error ?? 0));
  return Array.from(wrong, ([version, count]) => ({ version, wrong: count }));
}

function p95Ms(outcomes: readonly Outcome[]): number | null {
  const latencies = outcomes.filter(({ isFailed }) => !isFailed).map(({ latencyUs }) => latencyUs / 1_000);
  return latencies.length === 0 ? null : Math.round(quantiles(latencies, [0.95])[0] ?? 0);
}

export function takeServingSample(nodes: readonly Node[]): ServingSample {
  const nowUs = Math.max(...nodes.map((node) => node.nowUs));
  // A gateway that hangs still holds its last window, which must not pass for current traffic.
  const gateways = readAll<GatewayCounts>(nodes, GATEWAY).filter(
    ({ windowStartUs }) => nowUs - windowStartUs <= 2 * WINDOW_US,
  );
  const outcomes = gateways.flatMap(({ lastWindow }) => lastWindow);
  const [registry, tallies] = [readRegistry(nodes), talliesOf(outcomes)];
  const of = (track: Track): TrackSample => ({
    version: registry?.[track]?.version ?? null,
    scored: tallies[track].scored,
    error: errorRate(tallies[track]),
    p95Ms: p95Ms(outcomes.filter((one) => one.track === track)),
  });
  const clients = readLastSecond(nodes, nowUs);
  return {
    stable: of("stable"),
    canary: of("canary"),
    succeeded: clients.succeeded,
    failed: clients.failed,
    p95Ms: quantileMs(clients, 0.95),
    windowEndS:
      outcomes.length === 0 ? null : Math.max(...gateways.map(({ windowStartUs }) => windowStartUs)) / 1e6,
    canaries: countWrongByCanary(outcomes),
  };
}

/** The joint headroom of all nodes that have traffic. Null without traffic. */
function readHeadroom(nodes: readonly Node[]): number | null {
  const busy = readAll<Gateway>(nodes, GATEWAY)
    .map(({ meter }) => meter)
    .filter((one) => one.capacity !== null && trafficOf(one) > 0);
  const headroom = sumBy(busy, ({ capacity }) => capacity ?? 0) / sumBy(busy, trafficOf);
  return busy.length === 0 ? null : Math.round(100 * headroom) / 100;
}

/** Requests are counted outside the cluster, over the whole run. */
export function summarizeServing(nodes: readonly Node[]): object {
  const registry = readRegistry(nodes);
  const replicas = TRACKS.flatMap((track) => readAll<Replica>(nodes, REPLICAS[track]));
  const batches = sumBy(replicas, (one) => one.batches);
  const [sample, clients] = [takeServingSample(nodes), readClients(nodes)];
  return {
    stable: sample.stable.version,
    canary: sample.canary.version,
    source: registry?.stable?.source ?? null,
    offers: readSources(nodes),
    promotions: registry?.promotions ?? 0,
    rollbacks: registry?.rollbacks ?? 0,
    succeeded: clients.succeeded,
    failed: clients.failed,
    late: clients.late,
    sent: clients.sent,
    failures: clients.failures,
    latencyMs: {
      p50: quantileMs(clients, 0.5),
      p95: quantileMs(clients, 0.95),
      p99: quantileMs(clients, 0.99),
    },
    meanBatchSize: batches === 0 ? null : sumBy(replicas, (one) => one.served) / batches,
    headroom: readHeadroom(nodes),
    lastSecond: { succeeded: sample.succeeded, failed: sample.failed, p95Ms: sample.p95Ms },
    versions: registry?.history.map(({ measured: _measured, ...record }) => record) ?? [],
    responses: readExchanges(nodes).map(({ answer }) => ({
      status: answer?.response.status ?? null,
      body: answer && JSON.parse(answer.response.body),
    })),
  };
}
