/** Reads the workload into what the Pools page shows. */

import type { Run } from "#analysis/run/run.ts";
import { featureSample, memberNodes } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { shownSamples, timeOf } from "#worker/views/scenario-series.ts";
import { manifest } from "../manifest.ts";
import { AGENT_TYPES } from "../model/agent-types.ts";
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
  /** The pool size that the user has pinned; 0 is auto-scaling. */
  readonly pinned: { readonly poolSize: number };
  readonly variables: readonly VariableReading[];
  readonly agents: number;
  readonly workers: readonly WorkerReading[];
  readonly isComparing: boolean;
  readonly compared: readonly BatchResult[];
}

declare module "#worker/assigns/views.ts" {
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
    },
    pools: Object.fromEntries(
      AGENT_TYPES.map((pool) => [`${pool}s`, samples.map(({ inService }) => inService[pool])]),
    ),
    latency: { p95: samples.map(({ p95Ms }) => p95Ms) },
  };
}

export function createPoolsView(): LiveView<"pools"> {
  let cached: { readonly newest: unknown; readonly history: History } | undefined;
  return {
    name: "pools",
    render(run) {
      const nodes = memberNodes(run.world.nodes);
      const copy = readCopy(nodes);
      if (copy === undefined) return { data: null };
      const newest = run.samples.at(-1);
      if (cached === undefined || cached.newest !== newest) cached = { newest, history: readHistory(run) };
      const { settings, variables, comparison, compared } = copy.state;
      const size = variables.pool_size;
      const change = run.notes.findLast(({ record }) => record.action.kind === "set_job_rate");
      const data: Pools = {
        traffic: readTraffic(nodes),
        queues: readQueues(nodes, copy),
        loadChangedS: change === undefined ? null : change.record.atUs / 1_000_000,
        history: cached.history,
        settings,
        pinned: {
          poolSize: size.isPinned ? size.value.generalist : 0,
        },
        variables: readVariables(nodes, copy),
        agents: copy.members.length,
        workers: readWorkers(nodes, copy),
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
