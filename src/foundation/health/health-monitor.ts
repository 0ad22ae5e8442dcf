/**
 * The gen_server "health_monitor": probes the services and agents of its node, restarts those that stay silent, and
 * reports to the two connected nodes with the lowest index. Those two roll up the cluster, and so also watch each other.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  Pid,
  receiveWithin,
  type Term,
  type TIMEOUT as TIMED_OUT,
} from "#beam/kernel/index.ts";
import { cast, defineServer, type NoreplyResult, noreply, reply, started } from "#beam/otp/index.ts";
import { traceBegin, traceEnd } from "../call-trace/index.ts";
import type { ConfigSchema } from "../config/index.ts";
import {
  asService,
  type Condition,
  HEALTHY,
  type HealthCheck,
  markUnresponsive,
  SERVICE_REGISTRY,
  type Settings,
} from "../service/index.ts";
import { record } from "../telemetry/index.ts";
import { assessNode, conditionsOf, RESTART_WINDOW_US } from "./assess.ts";
import {
  CONDITIONS_ROW,
  HEALTH_MONITOR,
  type HealthArgs,
  type HealthState,
  type PublishedConditions,
} from "./health-state.ts";
import { isOverdue, type Probe, probe, probeOthers, type WatchedAgent } from "./probes.ts";
import { type NodeHealth, rollUp, type ServiceHealth } from "./roll-up.ts";

const INTERVAL = "health.interval_ms";
const TIMEOUT = "health.timeout_ms";
const RESTART_AFTER = "health.restart_after_ms";

export const HEALTH_SETTINGS: ConfigSchema = [
  {
    path: INTERVAL,
    title: "Time between health checks",
    type: "integer",
    initial: 1_000,
    min: 250,
    max: 10_000,
  },
  {
    path: TIMEOUT,
    title: "Unhealthy after no answer for",
    type: "integer",
    initial: 1_000,
    min: 250,
    max: 30_000,
    atMost: RESTART_AFTER,
  },
  {
    path: RESTART_AFTER,
    title: "Restart after no answer for",
    type: "integer",
    initial: 20_000,
    min: 2_000,
    max: 600_000,
  },
];

/** Time for the answers between sending the probes and assessing them. */
const COLLECT_US = 50_000;
const AGGREGATORS = 2;
/** A round of checks, as a traced operation. */
const CHECKS = "parallel_health_checks";

/** Seeded bug: only the listed services and the agents are probed. */
const SKIPS_OTHERS = "health_skips_other_servers";

/** What the monitor needs of the layers above. */
export interface HealthCalls {
  /** Lists the agents of the node. */
  agentsOf(ctx: Context): Blocking<readonly WatchedAgent[]>;
  /** Runs after each probe is sent. Returning the result of `awaitAnswer` makes the checks serial. */
  afterProbe(ctx: Context, awaitAnswer: () => Blocking<Answer>): Blocking<Answer | undefined>;
  /** Conditions that the layers above derive from a round's report. It must not wait. */
  conditions(ctx: Context, report: NodeHealth, hasAgents: boolean): readonly Condition[];
}

type Answer = Term | typeof TIMED_OUT;

/**
 * Start argument: `{ services, nodes }`. While the monitors of both nodes that roll up the cluster are suspended, nobody
 * raises an alert for a silent node.
 */
export function createHealthMonitor(calls: HealthCalls): Module {
  const server = defineServer<HealthState>(HEALTH_MONITOR, {
    init(ctx, args: HealthArgs) {
      ctx.tableNew(HEALTH_MONITOR);
      const state: HealthState = {
        ...args,
        ...timesOf(Object.fromEntries(HEALTH_SETTINGS.map(({ path, initial }) => [path, initial]))),
        startedUs: ctx.now(),
        timer: ctx.startTimer(COLLECT_US, ctx.self, "probe"),
        watchdog: null,
        probes: [],
        agentRestartsUs: [],
        report: null,
        aggregation: null,
        cluster: null,
      };
      return started(withWatchdog(ctx, state));
    },
    handleCall: (ctx, request: Term, _from, state) =>
      reply(request === "assess" ? assessNode(ctx, state) : ["error", "unknown_request"], state),
    handleCast: (ctx, request: Term, state) =>
      noreply(isTagged(request, "report") ? aggregate(ctx, state, request[1] as NodeHealth) : state),
    handleInfo(ctx, message, state) {
      if (isTagged(message, "timeout") && message[1] === state.timer)
        return message[2] === "probe" ? sendProbes(ctx, state, calls) : noreply(publish(ctx, state, calls));
      if (!Array.isArray(message) || !(message[0] instanceof Pid)) return noreply(state);
      const probes = state.probes.map((one) => (one.pid === message[0] ? answered(one, message[1]) : one));
      return noreply({ ...state, probes });
    },
  });
  return asService<HealthState>(server, {
    configChanged: (_ctx, settings, state) => ({ ...state, ...timesOf(settings) }),
  });
}

export function timesOf(
  settings: Settings,
): Pick<HealthState, "intervalUs" | "timeoutUs" | "restartAfterUs"> {
  const us = (path: string): number => Number(settings[path]) * 1_000;
  return { intervalUs: us(INTERVAL), timeoutUs: us(TIMEOUT), restartAfterUs: us(RESTART_AFTER) };
}

function withWatchdog(ctx: Context, state: HealthState): HealthState {
  if (state.watchdog !== null) ctx.cancelTimer(state.watchdog);
  const watchdog = ctx.sendAfter(state.intervalUs + state.restartAfterUs, SERVICE_REGISTRY, [
    "kill",
    ctx.self,
  ]);
  return { ...state, watchdog };
}

function answered(one: Probe, answer: Term): Probe {
  return { ...one, askedUs: null, check: Array.isArray(answer) ? HEALTHY : (answer as HealthCheck) };
}

function* sendProbes(
  ctx: Context,
  state: HealthState,
  calls: HealthCalls,
): Blocking<NoreplyResult<HealthState>> {
  traceBegin(ctx, CHECKS, ctx.nodeName);
  const agents = yield* calls.agentsOf(ctx);
  const nowUs = ctx.now();
  const last = new Map(state.probes.map((one) => [one.name, one]));
  const services = state.services.map(({ name }) => ({ name, pid: ctx.whereis(name) ?? null, restarts: 0 }));
  // A service that does not follow the behaviour does not announce its own start.
  if (services.some(({ name, pid }) => pid !== last.get(name)?.pid)) cast(ctx, SERVICE_REGISTRY, "changed");
  const agentRestartsUs = state.agentRestartsUs.filter((atUs) => atUs > nowUs - RESTART_WINDOW_US);
  const newRestarts = agents.map(({ name, restarts }) => restarts - (last.get(name)?.restarts ?? restarts));
  for (let left = Math.max(0, ...newRestarts); left > 0; left--) agentRestartsUs.push(nowUs);
  const probes: Probe[] = [];
  for (const [i, target] of [...services, ...agents].entries()) {
    const known = last.get(target.name);
    const one = probe(ctx, i < services.length ? "service" : "agent", target, known);
    const isAsked = one.askedUs !== null && one.askedUs !== known?.askedUs && one.pid !== ctx.self;
    const isAnswer = (message: Term): boolean => Array.isArray(message) && message[0] === one.pid;
    const answer = isAsked
      ? yield* calls.afterProbe(ctx, () => receiveWithin(state.timeoutUs, isAnswer))
      : undefined;
    probes.push(Array.isArray(answer) ? answered(one, answer[1]) : one);
  }
  if (!ctx.hasDefect(SKIPS_OTHERS)) probes.push(...probeOthers(ctx, probes, last));
  const timer = ctx.startTimer(COLLECT_US, ctx.self, "publish");
  return noreply({ ...state, probes, agentRestartsUs, timer });
}

/** Other servers are in a report only while they are silent, so absence means healthy. */
function recordChanges(
  ctx: Context,
  before: readonly ServiceHealth[],
  after: readonly ServiceHealth[],
): void {
  const statuses = new Map(before.map(({ name, status }) => [name, status]));
  for (const { name: service, status, reason } of after) {
    if (status !== (statuses.get(service) ?? "healthy"))
      record(ctx, "health.changed", { service, status, reason });
    statuses.delete(service);
  }
  for (const service of statuses.keys())
    record(ctx, "health.changed", { service, status: "healthy", reason: "" });
}

function publish(ctx: Context, before: HealthState, calls: HealthCalls): HealthState {
  const report = assessNode(ctx, before);
  if (before.report !== null) recordChanges(ctx, before.report.services, report.services);
  const hasAgents = before.probes.some(({ kind, pid }) => kind === "agent" && pid !== null);
  actOnSilence(ctx, before);
  const state = sendReport(ctx, { ...before, report }, report);
  const nowUs = ctx.now();
  const published: PublishedConditions = {
    conditions: [...conditionsOf(ctx, state, report), ...calls.conditions(ctx, report, hasAgents)],
    isComplete: nowUs - state.startedUs >= Math.max(report.ttlUs, state.timeoutUs + state.intervalUs),
    expiresUs: nowUs + report.ttlUs,
  };
  ctx.tablePut(HEALTH_MONITOR, CONDITIONS_ROW, published);
  traceEnd(ctx, CHECKS, ctx.nodeName);
  const timer = ctx.startTimer(state.intervalUs - COLLECT_US, ctx.self, "probe");
  return withWatchdog(ctx, { ...state, timer });
}

/** Takes silent services out of discovery, and kills whatever has been silent for too long. */
function actOnSilence(ctx: Context, { probes, timeoutUs, restartAfterUs }: HealthState): void {
  for (const one of probes) {
    const { kind, name, pid, askedUs } = one;
    if (kind !== "agent" && markUnresponsive(ctx, name, isOverdue(ctx, one, timeoutUs) ? pid : null))
      cast(ctx, SERVICE_REGISTRY, "changed");
    // Killing a supervisor would take down its children, which still work.
    if (kind === "supervisor") continue;
    if (pid === null || askedUs === null || !isOverdue(ctx, one, restartAfterUs)) continue;
    record(ctx, "health.restart_forced", { name, silentUs: ctx.now() - askedUs });
    ctx.exit(pid, "kill");
  }
}

function sendReport(ctx: Context, state: HealthState, report: NodeHealth): HealthState {
  const aggregators = [ctx.node, ...ctx.connectedNodes()].sort((a, b) => a - b).slice(0, AGGREGATORS);
  for (const node of aggregators) {
    if (node !== ctx.node) cast(ctx, { name: HEALTH_MONITOR, node }, ["report", report]);
  }
  if (aggregators.includes(ctx.node)) return aggregate(ctx, state, report);
  return { ...state, aggregation: null, cluster: null };
}

function aggregate(ctx: Context, state: HealthState, report: NodeHealth): HealthState {
  const receivedUs = ctx.now();
  const { sinceUs, reports } = state.aggregation ?? {
    sinceUs: receivedUs,
    reports: Array.from({ length: state.nodes }, () => null),
  };
  const aggregation = {
    sinceUs,
    reports: reports.map((one, i) => (i === report.node ? { report, receivedUs } : one)),
  };
  // A new aggregator waits for a first report from every connected node, and after a start from all nodes.
  const isNew = (us: number): boolean => receivedUs - us < report.ttlUs;
  const isAwaited = (node: number): boolean => isNew(state.startedUs) || ctx.connectedNodes().includes(node);
  const isWaiting =
    isNew(sinceUs) && aggregation.reports.some((one, node) => one === null && isAwaited(node));
  return { ...state, aggregation, cluster: isWaiting ? null : rollUp(aggregation, receivedUs) };
}
