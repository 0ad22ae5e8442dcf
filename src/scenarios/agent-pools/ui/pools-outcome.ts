/** What the Pools page says about the load, and which step it offers next. */

import { pluralize } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import type { Action } from "#worker/protocol.ts";
import { AGENT_TYPES, type AgentType } from "../model/agent-types.ts";
import { JOBS_MAX } from "../model/directory.ts";
import type { Pools } from "../view/pools-view.ts";

/** More than one agent in each pool can do, and less than three can. */
const HIGH_RATE = 40;

/** Auto-scaling only puts agents on standby, so none of these is its work. */
const OUT_OF_SERVICE: readonly string[] = ["down", "crashed", "failed", "suspended", "terminated"];

export function nextStep({ settings, pinned }: Pools): { readonly label: string; readonly action: Action } {
  const target = "world";
  if (pinned.poolSize > 0)
    return { label: "Switch auto-scaling on", action: { kind: "auto_scale_pools", target } };
  if (settings.jobsPerSecond < HIGH_RATE)
    return {
      label: `Raise the load to ${HIGH_RATE} jobs/s`,
      action: { kind: "set_job_rate", target, rate: HIGH_RATE },
    };
  return { label: "Switch auto-scaling off", action: { kind: "set_pool_size", target, size: 1 } };
}

/** The size of a pool when the load was last changed; undefined if it never was. */
export function sizeBefore({ history, loadChangedS }: Pools, pool: AgentType): number | undefined {
  if (loadChangedS === null) return undefined;
  const index = Math.max(
    0,
    history.timeS.findLastIndex((atS) => atS <= loadChangedS),
  );
  return history.pools[`${pool}s`]?.[index] ?? undefined;
}

export function poolsOutcome(data: Pools): TopicOutcome {
  const { traffic, queues, settings, pinned, agents } = data;
  const serving = queues.agents.filter(({ status }) => status === "serving");
  const load = `At ${pluralize(settings.jobsPerSecond, "job")} a second`;
  const latency =
    traffic.p95Ms === null
      ? "no job has finished lately"
      : `95% of jobs are done within ${formatDuration(1_000 * traffic.p95Ms)}`;
  if (data.isComparing)
    return {
      tone: "pending",
      text: "Arrivals pause while the same 30 jobs run under each load-balancing strategy.",
    };
  if (traffic.completed === 0 && traffic.trouble === null && settings.jobsPerSecond > 0)
    return {
      tone: "pending",
      text: "Jobs begin to arrive. A load balancer gives each to an agent that can run it.",
    };
  if (queues.waiting.length > JOBS_MAX) {
    const waits = `${load} the queues are full and ${queues.waiting.length} jobs wait`;
    const dropped = traffic.dropped > 0 ? ` ${traffic.dropped} have been dropped.` : "";
    if (pinned.poolSize > 0) return { tone: "bad", text: `${waits}, because auto-scaling is off.${dropped}` };
    return queues.agents.some(({ status }) => status === "standby")
      ? { tone: "warning", text: `${waits} for auto-scaling to start more agents.${dropped}` }
      : { tone: "bad", text: `${waits}, and no agent is left on standby.${dropped}` };
  }
  if (traffic.trouble !== null) return { tone: "bad", text: `The pools are in trouble: ${traffic.trouble}.` };
  const lost = queues.agents.filter(({ status }) => OUT_OF_SERVICE.includes(status));
  if (lost[0] !== undefined) {
    const more = lost.length > 1 ? ` (${lost.length - 1} more out of service)` : "";
    return {
      tone: "warning",
      text: `${load}, ${pluralize(serving.length, "agent is", "agents are")} in service and ${latency}; ${lost[0].agent} is ${lost[0].status}${more}.`,
    };
  }
  const before = AGENT_TYPES.reduce((sum, pool) => sum + (sizeBefore(data, pool) ?? Number.NaN), 0);
  const size = queues.agents.filter(({ status }) => status !== "standby").length;
  if (pinned.poolSize === 0 && Math.abs(size - before) > 0) {
    const verb = size > before ? "grown" : "shrunk";
    return {
      tone: "good",
      text: `${load} auto-scaling has ${verb} the pools from ${before} to ${pluralize(size, "agent")}, and ${latency}.`,
    };
  }
  return {
    tone: "neutral",
    text: `${load}, ${serving.length} of ${agents} agents are in service, and ${latency}.`,
  };
}
