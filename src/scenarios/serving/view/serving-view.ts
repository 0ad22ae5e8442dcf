/** Reads the registry, the traffic, the replicas and the user's last request into what the page shows. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { breakerOn } from "#foundation/circuit-breaker/index.ts";
import { featureSample, memberNodes, type RequestFigures, readServerState } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { shownSamples, timeOf } from "#worker/views/scenario-series.ts";
import type { ServingParameters } from "../feature.ts";
import { manifest } from "../manifest.ts";
import { type Attempt, guardName } from "../model/attempts.ts";
import { errorRate, lateShare, TOLERANCE, verdictText } from "../model/canary-analysis.ts";
import type { Exchange } from "../model/exchanges.ts";
import type { Gateway } from "../model/gateway.ts";
import { CLIENT, GATEWAY, MODEL_REGISTRY, REPLICAS, TRACKS, type Track } from "../model/names.ts";
import type { Registry, VersionRecord } from "../model/registry.ts";
import type { RegistryServer } from "../model/registry-server.ts";
import type { Replica } from "../model/replica.ts";
import { SCORED_MAX } from "../model/sequential-test.ts";
import { readClient } from "../read-clients.ts";
import {
  readAll,
  readExchanges,
  readRegistry,
  readSources,
  type ServingSample,
  type SourceReading,
  type TrackSample,
} from "../readings.ts";
import { readRequestFigures } from "../request-figures.ts";
import { createPredictionReading, type PredictionAssigns } from "./prediction.ts";
import { createReleaseReading, type Release } from "./release.ts";

type Lines = Readonly<Record<"Stable" | "Canary", readonly (number | null)[]>>;

export type VersionRow = Omit<VersionRecord, "measured">;

export interface ReplicaRow {
  /** As a target for actions; null while it is down. */
  readonly pid: string | null;
  readonly name: string;
  readonly queued: number | null;
  readonly served: number | null;
  readonly meanBatchSize: number | null;
  /** Gateways whose circuit breaker for it is not closed. */
  readonly openBreakers: number;
}

export interface TrackRow {
  readonly track: Track;
  readonly requests: number;
  readonly error: number | null;
  readonly late: number | null;
}

export interface ServingAssigns {
  readonly prediction: PredictionAssigns;
  readonly release: Release;
  readonly exchange: ExchangeAssigns | null;
  /** The newest first. */
  readonly versions: readonly VersionRow[];
  readonly offers: readonly SourceReading[];
  /** Of the newest canary, running or ended. */
  readonly analysis: {
    readonly record: VersionRow;
    readonly tracks: readonly TrackRow[];
    readonly scored: number;
  } | null;
  readonly rules: {
    /** The scored answers at which a verdict is due; a sequential test mostly needs fewer. */
    readonly requests: number;
    readonly isSequential: boolean;
    readonly tolerance: number;
    readonly latencyObjectiveMs: number;
  };
  readonly settings: { readonly canaryPercent: number; readonly requestsPerSecond: number };
  readonly canRollBack: boolean;
  readonly refusal: string | null;
  readonly replicas: readonly ReplicaRow[];
  readonly lastSecond: RequestFigures;
  /** What the gateways measured of each track, second by second. */
  readonly history: {
    readonly timeS: readonly number[];
    readonly errorPercent: Lines;
    readonly p95Ms: Lines;
  };
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios. */
    readonly serving: { readonly data: ServingAssigns | null };
  }
}

export function createServingView(): LiveView<"serving"> {
  const [readPrediction, readRelease] = [createPredictionReading(), createReleaseReading()];
  return {
    name: "serving",
    render(run) {
      const { scenario, nodes, parameters } = run.world;
      if (!scenario.features?.some(({ id }) => id === manifest.id)) return { data: null };
      const registry = readRegistry(nodes);
      const exchange = readExchanges(nodes).at(-1);
      const versions =
        registry?.history
          .map(({ measured, ...row }) => ({ ...row, reason: verdictText({ ...row, measured }) }))
          .reverse() ?? [];
      const given = (name: keyof ServingParameters): number => Number(parameters[name]);
      const isSequential = (parameters as ServingParameters).canaryTest === "sequential";
      const data: ServingAssigns = {
        prediction: readPrediction(run),
        release: readRelease(run, registry),
        exchange: exchange === undefined ? null : showExchange(exchange),
        versions,
        offers: readSources(nodes),
        analysis: registry === undefined ? null : analysisOf(registry, versions[0]),
        rules: {
          requests: Math.max(given("canaryRequests"), isSequential ? SCORED_MAX.canary : 0),
          isSequential,
          tolerance: TOLERANCE,
          latencyObjectiveMs: given("latencyObjectiveMs"),
        },
        settings: {
          canaryPercent: registry?.canaryPercent ?? given("canaryPercent"),
          requestsPerSecond: readClient(nodes)?.requestsPerSecond ?? given("requestsPerSecond"),
        },
        canRollBack: (registry?.canary ?? registry?.previous) != null,
        refusal: readAll<RegistryServer>(nodes, MODEL_REGISTRY)[0]?.refusal ?? null,
        replicas: TRACKS.flatMap((track) =>
          memberNodes(nodes).map((node) => replicaRow(nodes, node, track, registry)),
        ),
        lastSecond: readRequestFigures(run.world),
        history: readHistory(run),
      };
      return { data };
    },
  };
}

function readHistory(run: Run): ServingAssigns["history"] {
  const shown = shownSamples(run.samples);
  const samples = shown.map(({ custom }) => featureSample<ServingSample>(custom, manifest.id));
  const byTrack = (pick: (sample: TrackSample) => number | null): Lines => ({
    Stable: samples.map(({ stable }) => pick(stable)),
    Canary: samples.map(({ canary }) => pick(canary)),
  });
  return {
    timeS: timeOf(shown),
    errorPercent: byTrack(({ error }) => error && Math.round(100 * error)),
    p95Ms: byTrack(({ p95Ms }) => p95Ms),
  };
}

function analysisOf({ tallies }: Registry, record: VersionRow | undefined): ServingAssigns["analysis"] {
  if (record === undefined || record.version === 1) return null;
  const tracks = TRACKS.map((track) => {
    const tally = tallies[track];
    return { track, requests: tally.requests, error: errorRate(tally), late: lateShare(tally) };
  });
  return { record, tracks, scored: tallies.canary.scored };
}

function replicaRow(
  nodes: readonly Node[],
  node: Node,
  track: Track,
  registry: Registry | undefined,
): ReplicaRow {
  const replica = readServerState<Replica>(node, REPLICAS[track]);
  // Both replicas are fed from the gateway's queue.
  const queue = replica && readServerState<Gateway>(node, GATEWAY)?.queue;
  const isServing = registry?.[track] != null;
  const guard = guardName({ track, version: registry?.[track]?.version ?? 0 }, node.index);
  return {
    pid: (replica && node.names.get(REPLICAS[track])?.toString()) ?? null,
    name: `${node.name}:${REPLICAS[track]}`,
    queued: queue === undefined ? null : isServing ? queue.length : 0,
    served: replica?.served ?? null,
    meanBatchSize: replica?.batches ? Math.round((100 * replica.served) / replica.batches) / 100 : null,
    openBreakers: nodes.filter((one) => one.up && (breakerOn(one, guard)?.phase ?? "closed") !== "closed")
      .length,
  };
}

// A user's request as the page shows it: both bodies, and the messages between the processes.

interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly sentUs: number;
  readonly receivedUs: number | null;
  readonly detail?: string;
}

export interface ExchangeAssigns {
  readonly request: string;
  /** Null while the request is under way. */
  readonly answer: { readonly status: number; readonly body: string } | null;
  readonly lanes: readonly {
    readonly id: string;
    readonly label: string;
    readonly note: string;
    readonly tone?: "bad";
  }[];
  readonly messages: readonly Arrow[];
  readonly phases: readonly { readonly label: string; readonly startUs: number }[];
}

function laneOf({ node, track }: Attempt): string {
  return `${nodeName(node)} ${track}`;
}

function arrowsOf(attempt: Attempt): Arrow[] {
  const { sentUs, endedUs, inference } = attempt;
  if (sentUs === null) return [];
  const replica = laneOf(attempt);
  if (inference === null)
    return [
      { from: GATEWAY, to: replica, kind: "failed call", sentUs, receivedUs: null, detail: attempt.error },
    ];
  return [
    { from: GATEWAY, to: replica, kind: "call", sentUs, receivedUs: inference.startedUs },
    { from: replica, to: GATEWAY, kind: "reply", sentUs: inference.repliedUs, receivedUs: endedUs },
  ];
}

function phasesOf({ inference, error, queuedUs, sentUs, endedUs, node }: Attempt): ExchangeAssigns["phases"] {
  const waits =
    queuedUs === undefined || queuedUs === sentUs ? [] : [{ label: "Waits for a batch", startUs: queuedUs }];
  if (inference === null)
    return [...waits, { label: `${nodeName(node)} failed: ${error}`, startUs: endedUs }];
  return [
    ...waits,
    { label: `Inference, batch of ${inference.batchSize}`, startUs: inference.startedUs },
    { label: "Reply", startUs: inference.repliedUs },
  ];
}

function showExchange({ request, sentUs, answer }: Exchange): ExchangeAssigns {
  const attempts = answer?.attempts ?? [];
  const replicas = attempts.map((attempt) => {
    const id = laneOf(attempt);
    return [
      id,
      {
        id,
        label: id,
        note: attempt.error ?? `v${attempt.version}`,
        ...(attempt.error && { tone: "bad" as const }),
      },
    ] as const;
  });
  const response = answer && {
    from: GATEWAY,
    to: CLIENT,
    kind: "response",
    sentUs: attempts.at(-1)?.endedUs ?? answer.atUs,
    receivedUs: answer.atUs,
  };
  return {
    request,
    answer: answer?.response ?? null,
    lanes: [
      { id: CLIENT, label: "You", note: "" },
      { id: GATEWAY, label: "Gateway", note: answer?.gateway === undefined ? "" : nodeName(answer.gateway) },
      ...new Map(replicas).values(),
    ],
    messages: [
      {
        from: CLIENT,
        to: GATEWAY,
        kind: "request",
        sentUs,
        receivedUs: attempts[0]?.queuedUs ?? attempts[0]?.sentUs ?? sentUs,
      },
      ...attempts.flatMap(arrowsOf),
      ...(response ? [response] : []),
    ],
    phases: attempts.flatMap(phasesOf),
  };
}
