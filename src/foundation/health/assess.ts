/** From the answers to a round of probes to the health of each service, and to the conditions that alerts fire on. */

import { nodeName } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { ALERTS } from "../alerts/index.ts";
import { type Condition, recentRestartsUs } from "../service/index.ts";
import type { HealthState } from "./health-state.ts";
import { isOther, isOverdue, type Probe } from "./probes.ts";
import { type NodeHealth, type ServiceHealth, scoreOf } from "./roll-up.ts";

export const RESTART_WINDOW_US = 10_000_000;

/** A report counts for so many intervals, so one lost message does not make a node unhealthy. */
export const REPORT_TTL_INTERVALS = 2.5;
/** The monitor starts before the services that depend on the foundation. */
const BOOT_GRACE_US = 2_000_000;

/** The reason of a service that is degraded only because it depends on an unhealthy one. */
export function lostDependencyReason(dependency: string): string {
  return `${dependency} is unavailable`;
}

export function assessNode(ctx: Context, state: HealthState): NodeHealth {
  const own = state.probes
    .filter((one) => one.kind === "service" || (isOther(one) && isOverdue(ctx, one, state.timeoutUs)))
    .map((one) => assessService(ctx, state, one));
  const isDown = (name: string): boolean =>
    own.some((one) => one.name === name && one.status === "unhealthy");
  const services = own.map((health): ServiceHealth => {
    const lost = state.services.find(({ name }) => name === health.name)?.dependsOn.find(isDown);
    if (health.status !== "healthy" || lost === undefined) return health;
    return { name: health.name, status: "degraded", reason: lostDependencyReason(lost) };
  });
  const unresponsiveAgents = state.probes
    .filter((one) => one.kind === "agent" && isOverdue(ctx, one, state.timeoutUs))
    .map(({ name }) => name);
  const ttlUs = state.intervalUs * REPORT_TTL_INTERVALS;
  return { node: ctx.node, score: scoreOf(services), services, unresponsiveAgents, atUs: ctx.now(), ttlUs };
}

function assessService(ctx: Context, state: HealthState, probe: Probe): ServiceHealth {
  const { name, pid, check } = probe;
  if (isOverdue(ctx, probe, state.timeoutUs)) return { name, status: "unhealthy", reason: "not answering" };
  if (pid === null && ctx.now() - state.startedUs >= BOOT_GRACE_US)
    return { name, status: "unhealthy", reason: "not running" };
  if (check === null) return { name, status: "degraded", reason: "starting" };
  return { name, status: check.status, reason: check.reason };
}

export function conditionsOf(ctx: Context, state: HealthState, report: NodeHealth): readonly Condition[] {
  const unhealthy = report.services.filter(({ status }) => status === "unhealthy");
  const subjects = [...unhealthy.map(({ name }) => `${ctx.nodeName}:${name}`), ...unwatchedNodes(ctx, state)];
  return [
    ...subjects.map((subject) => ({ rule: "service_unhealthy", subject, value: 1 })),
    ...report.unresponsiveAgents.map((subject) => ({ rule: "agent_unresponsive", subject, value: 1 })),
    { rule: "restart_storm", subject: ctx.nodeName, value: recentRestarts(ctx, state) },
    ...state.probes.flatMap((one) =>
      isOverdue(ctx, one, state.timeoutUs) ? [] : (one.check?.conditions ?? []),
    ),
  ];
}

/** Trouble that another node cannot raise an alert for: it does not report at all, or its alert server is unhealthy. */
function unwatchedNodes(ctx: Context, { cluster }: HealthState): readonly string[] {
  return (cluster?.nodes ?? []).flatMap((report, node) => {
    if (node === ctx.node) return [];
    if (report === null) return [nodeName(node)];
    const isMute = report.services.some(({ name, status }) => name === ALERTS && status === "unhealthy");
    return isMute ? [`${nodeName(node)}:${ALERTS}`] : [];
  });
}

/** Processes that restart together count once: a supervisor restarts several for a single crash. */
function recentRestarts(ctx: Context, { services, agentRestartsUs }: HealthState): number {
  const sinceUs = ctx.now() - RESTART_WINDOW_US;
  const count = (timesUs: readonly number[]): number => timesUs.filter((atUs) => atUs > sinceUs).length;
  return Math.max(count(agentRestartsUs), ...services.map(({ name }) => count(recentRestartsUs(ctx, name))));
}
