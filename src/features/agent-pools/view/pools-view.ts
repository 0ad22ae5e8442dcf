/** Reads the workload into what the Pools page shows. */

import type { Run } from "../../../analysis/run/run.ts";
import { type LiveView, textParam, type ViewParams } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample, memberNodes } from "../../../platform/cluster/index.ts";
import { manifest } from "../manifest.ts";
import { AGENT_TYPES, CAPABILITIES } from "../model/agent-types.ts";
import { type AgentQuery, HEALTH_STATES, matches } from "../model/directory.ts";
import { AUTO } from "../model/names.ts";
import type { BatchResult, Settings } from "../model/workload-state.ts";
import {
  readBalancers,
  readCopy,
  readTraffic,
  readVariables,
  readWorkers,
  type Traffic,
  type VariableReading,
  type WorkerReading,
} from "../readings.ts";
import { type Queues, readQueues } from "./queues.ts";

type Lines = Readonly<Record<string, readonly (number | null)[]>>;

interface History {
  readonly timeS: readonly number[];
  readonly rates: Lines;
  readonly pools: Lines;
  readonly latency: Lines;
}

export interface Pools {
  readonly traffic: Traffic;
  readonly queues: Queues;
  /** When a user last changed the job rate; null if nobody has. */
  readonly loadChangedS: number | null;
  readonly history: History;
  readonly settings: Settings;
  /** What the user has pinned, or `auto`; a pool size of 0 is auto-scaling. */
  readonly pinned: { readonly strategy: string; readonly topology: string; readonly poolSize: number };
  readonly variables: readonly VariableReading[];
  readonly agents: number;
  /** Those that match the page's query. */
  readonly workers: readonly WorkerReading[];
  readonly isComparing: boolean;
  readonly compared: readonly BatchResult[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly pools: { readonly data: Pools | null };
  }
}

function readHistory(run: Run): History {
  // At t = 0 no process has run yet.
  const shown = shownSamples(run.samples.filter(({ atUs }) => atUs > 0));
  const samples = shown.map(({ custom }) => featureSample<Traffic>(custom, manifest.platformFeature.id));
  return {
    timeS: timeOf(shown),
    rates: {
      Arrived: samples.map((one) => one.arrivedPerSecond),
      Completed: samples.map((one) => one.completedPerSecond),
    },
    pools: Object.fromEntries(
      AGENT_TYPES.map((pool) => [`${pool}s`, samples.map(({ inService }) => inService[pool])]),
    ),
    latency: { p50: samples.map(({ p50Ms }) => p50Ms), p95: samples.map(({ p95Ms }) => p95Ms) },
  };
}

function queryOf(params: ViewParams): AgentQuery {
  const health = HEALTH_STATES.find((one) => one === params["health"]);
  return {
    capabilities: CAPABILITIES.filter((one) => textParam(params, "capabilities").includes(one)),
    type: AGENT_TYPES.find((one) => one === params["type"]),
    health: health && [health],
  };
}

export function createPoolsView(): LiveView<"pools"> {
  let cached: { readonly newest: unknown; readonly history: History } | undefined;
  return {
    name: "pools",
    render(run, _driving, params) {
      const nodes = memberNodes(run.world.nodes);
      const copy = readCopy(nodes);
      if (copy === undefined) return { data: null };
      const newest = run.samples.at(-1);
      if (cached === undefined || cached.newest !== newest) cached = { newest, history: readHistory(run) };
      const { settings, variables, comparison, compared } = copy.state;
      const { strategy, topology, pool_size: size } = variables;
      const query = queryOf(params);
      const change = run.notes.findLast(({ record }) => record.action.kind === "set_job_rate");
      const data: Pools = {
        traffic: readTraffic(nodes),
        queues: readQueues(nodes, copy),
        loadChangedS: change === undefined ? null : change.record.atUs / 1_000_000,
        history: cached.history,
        settings,
        pinned: {
          strategy: strategy.isPinned ? strategy.value : AUTO,
          topology: topology.isPinned ? topology.value : AUTO,
          poolSize: size.isPinned ? size.value.generalist : 0,
        },
        variables: readVariables(nodes, copy),
        agents: copy.members.length,
        workers: readWorkers(nodes, copy).filter(({ type, health }) => matches(type, health, query)),
        isComparing: comparison !== null,
        compared:
          comparison === null
            ? compared
            : readBalancers(nodes).flatMap(({ batches }) => batches?.results ?? []),
      };
      return { data };
    },
  };
}
