/** The hot calls, Comms and the data guard of a running cluster. */

import type { Node, Process } from "#beam/kernel/index.ts";
import { quantiles, sumBy } from "#beam/numeric/index.ts";
import { readCallTrace } from "#foundation/call-trace/index.ts";
import { breakerOn } from "#foundation/circuit-breaker/index.ts";
import { readFlag } from "#foundation/feature-flags/index.ts";
import type { PoolState } from "#foundation/pool/index.ts";
import { type MetricReading, mergeMetrics, quantilesOf, readMetrics } from "#foundation/telemetry/index.ts";
import { COMMS, type HubState, REQUEST_DURATION } from "../../comms/index.ts";
import { readServerState } from "../readings/team.ts";
import { HOT_CALLS, type HotCall } from "../stages/call-flags.ts";
import { SESSION_HOT_CALLS } from "../stages/session-call-flags.ts";
import { DATA_ERROR_PERCENT, DATA_LATENCY_MS, DATA_POOL, DATA_SERVICE, USUAL_LATENCY_MS } from "./names.ts";
import { HOT_CALL_LATENCY, TASKS_BY_DATA } from "./wiring.ts";

export interface Latency {
  readonly count: number;
  readonly p99Ms: number | null;
}

/** The worst over the nodes, at this instant. */
export interface Backlog {
  readonly mailbox: number;
  /** Age of the oldest unhandled message: the server's table lacks no update older than this. */
  readonly stalenessMs: number;
}

export interface HotCallReading extends HotCall, Backlog {
  readonly isCured: boolean;
  /** How long it has held up its caller, or its server. */
  readonly blocking: Latency;
  readonly cured: Latency;
  /** From the request until the result was there, for the recent operations in the way that it runs now. */
  readonly results: Latency & { readonly failures: number };
}

export interface CallsReading {
  readonly hotCalls: readonly HotCallReading[];
  readonly requests: readonly (Latency & { readonly tag: string; readonly outcome: string })[];
  readonly comms: { readonly underWay: number; readonly deduplicated: number };
  readonly data: {
    readonly latencyMs: number;
    readonly errorPercent: number;
    readonly freshTasks: number;
    readonly echoedTasks: number;
    /** Breakers that are open or half-open. */
    readonly openBreakers: number;
    readonly connections: number;
  };
}

export function readBacklog(nodes: readonly Node[], server: string): Backlog {
  let [mailbox, stalenessUs] = [0, 0];
  for (const node of nodes) {
    const pid = node.up ? node.names.get(server) : undefined;
    const process: Process | undefined = pid && node.find(pid);
    if (process?.mailbox === undefined || process.mailboxLength === 0) continue;
    mailbox = Math.max(mailbox, process.mailboxLength);
    stalenessUs = Math.max(stalenessUs, node.nowUs - process.mailbox.atUs(0));
  }
  return { mailbox, stalenessMs: stalenessUs / 1_000 };
}

function latencyOf(reading: MetricReading | undefined): Latency {
  return { count: reading?.count ?? 0, p99Ms: (reading && quantilesOf(reading)?.p99) ?? null };
}

/** An operation that has had no result for so long counts as failed. */
const OVERDUE_US = 5_000_000;

function resultsOf(nodes: readonly Node[], call: string, isCured: boolean): HotCallReading["results"] {
  const nowUs = Math.max(...nodes.map((node) => node.nowUs));
  const spans = readCallTrace(nodes, call).filter(
    ({ isBlocking, startUs, endUs }) =>
      isBlocking !== isCured && (endUs !== null || nowUs - startUs >= OVERDUE_US),
  );
  const tookMs = spans.flatMap(({ startUs, endUs, isFailed }) =>
    endUs === null || isFailed ? [] : (endUs - startUs) / 1_000,
  );
  const [p99Ms = null] = tookMs.length === 0 ? [] : quantiles(tookMs, [0.99]);
  return { count: spans.length, p99Ms, failures: spans.length - tookMs.length };
}

export function readCalls(all: readonly Node[]): CallsReading {
  const nodes = all.filter(({ up }) => up);
  const flag = (id: string) => nodes[0] && readFlag(nodes[0], id);
  const sum = (read: (node: Node) => number | undefined): number => sumBy(nodes, (node) => read(node) ?? 0);
  const metrics = mergeMetrics(nodes.map(readMetrics));
  const series = (metric: string) => metrics.filter(({ id }) => id === metric);
  const latencies = series(HOT_CALL_LATENCY.id);
  const latency = (call: string, mode: string): Latency =>
    latencyOf(latencies.find(({ labels }) => labels["call"] === call && labels["mode"] === mode));
  const tasks = (data: string): number =>
    series(TASKS_BY_DATA.id).find(({ labels }) => labels["data"] === data)?.count ?? 0;
  const isInRun = ({ id, server }: HotCall): boolean =>
    !SESSION_HOT_CALLS.some((call) => call.id === id) || all[0]?.code.get(server) !== undefined;
  const hub = (node: Node) => readServerState<HubState>(node, COMMS);
  return {
    hotCalls: HOT_CALLS.filter(isInRun).map((call) => ({
      ...call,
      ...readBacklog(nodes, call.server),
      isCured: flag(call.id) !== false,
      blocking: latency(call.id, "blocking"),
      cured: latency(call.id, "cured"),
      results: resultsOf(all, call.id, flag(call.id) !== false),
    })),
    requests: series(REQUEST_DURATION.id).map((reading) => {
      const { tag = "", outcome = "" } = reading.labels;
      return { tag, outcome, ...latencyOf(reading) };
    }),
    comms: {
      underWay: sum((node) => hub(node)?.jobs.length),
      deduplicated: sum((node) => hub(node)?.deduplicated),
    },
    data: {
      latencyMs: Number(flag(DATA_LATENCY_MS) ?? USUAL_LATENCY_MS),
      errorPercent: Number(flag(DATA_ERROR_PERCENT) ?? 0),
      freshTasks: tasks("fresh"),
      echoedTasks: tasks("echoed"),
      openBreakers: sum((node) => Number((breakerOn(node, DATA_SERVICE)?.phase ?? "closed") !== "closed")),
      connections: sum((node) => readServerState<PoolState>(node, DATA_POOL)?.held.length),
    },
  };
}
