/**
 * Health checks of the extra nodes, which run no Foundation. A monitor on each of them probes its named servers, restarts those
 * that stay silent, and reports to a service on every member, whose health check raises the alerts.
 *
 * Invariant: an extra node that does not report is unhealthy, and its monitor is restarted like any other silent server.
 */

import { nodeName } from "#beam/base/index.ts";
import { type Context, isTagged, type Mfa, Pid, type Term } from "#beam/kernel/index.ts";
import {
  cast,
  defineServer,
  defineSupervisor,
  namedServer,
  namedSupervisor,
  noreply,
  started,
} from "#beam/otp/index.ts";
import {
  HEALTH_SETTINGS,
  isOverdue,
  type Probe,
  probeOthers,
  REPORT_TTL_INTERVALS,
  RESTART_WINDOW_US,
  timesOf,
} from "#foundation/health/index.ts";
import { asService, CONFIG_SERVER, type Condition, HEALTHY } from "#foundation/service/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { connectedMembers, EXTRA_NODE_MONITOR, EXTRA_NODES } from "./extra-nodes.ts";
import type { ClusterExtension } from "./feature.ts";

const ROOT = "extra_node_root";
const WATCH = "extra_node_watch";

type Times = ReturnType<typeof timesOf>;

const INITIAL_TIMES = timesOf(
  Object.fromEntries(HEALTH_SETTINGS.map(({ path, initial }) => [path, initial])),
);

type Monitor = {
  /** The health settings, which it gets from the members. */
  readonly times: Times;
  /** A server that has gone keeps its probe, without a pid. */
  readonly probes: readonly Probe[];
  readonly unhealthy: readonly string[];
  /** The rounds that found a restarted server. */
  readonly restartsUs: readonly number[];
};

type Report = Pick<Monitor, "times" | "unhealthy"> & { readonly monitor: Pid; readonly restarts: number };

type Watch = {
  readonly times: Times;
  /** For each extra node. Until its first report, `heardUs` is the start of this server. */
  readonly nodes: readonly {
    readonly node: number;
    readonly heardUs: number;
    readonly report: Report | null;
  }[];
};

function probeAll(ctx: Context, before: readonly Probe[]): readonly Probe[] {
  const running = probeOthers(ctx, [], new Map(before.map((one) => [one.name, one])));
  const gone = before.filter(({ name }) => running.every((one) => one.name !== name));
  return [...running, ...gone.map((one) => ({ ...one, pid: null, askedUs: null }))];
}

function recordChanges(ctx: Context, before: readonly string[], ailing: readonly Probe[]): void {
  for (const { name: service, pid } of ailing.filter(({ name }) => !before.includes(name))) {
    const reason = pid === null ? "not running" : "not answering";
    record(ctx, "health.changed", { service, status: "unhealthy", reason });
  }
  for (const service of before.filter((name) => ailing.every((one) => one.name !== name)))
    record(ctx, "health.changed", { service, status: "healthy", reason: "" });
}

function checkServers(ctx: Context, state: Monitor): Monitor {
  const [{ times }, nowUs] = [state, ctx.now()];
  const probes = probeAll(ctx, state.probes);
  const ailing = probes.filter((one) => one.pid === null || isOverdue(ctx, one, times.timeoutUs));
  recordChanges(ctx, state.unhealthy, ailing);
  for (const one of ailing) {
    const { kind, name, pid, askedUs } = one;
    // Killing a supervisor would take down its children, which still work.
    if (kind === "supervisor" || pid === null || !isOverdue(ctx, one, times.restartAfterUs)) continue;
    record(ctx, "health.restart_forced", { name, silentUs: nowUs - (askedUs ?? nowUs) });
    ctx.exit(pid, "kill");
  }
  const isRestarted = ({ name, pid }: Probe): boolean =>
    pid !== null && state.probes.some((one) => one.name === name && one.pid !== pid);
  const restartsUs = [...state.restartsUs, ...(probes.some(isRestarted) ? [nowUs] : [])].filter(
    (atUs) => atUs > nowUs - RESTART_WINDOW_US,
  );
  const unhealthy = ailing.map(({ name }) => name);
  const report: Report = { monitor: ctx.self, times, unhealthy, restarts: restartsUs.length };
  for (const node of connectedMembers(ctx)) cast(ctx, { name: WATCH, node }, report);
  ctx.sendAfter(times.intervalUs, ctx.self, "check");
  return { times, probes, unhealthy, restartsUs };
}

/** Lets the node's servers start first. */
const FIRST_CHECK_US = 50_000;

const monitorModule = defineServer<Monitor>(EXTRA_NODE_MONITOR, {
  init(ctx) {
    ctx.sendAfter(FIRST_CHECK_US, ctx.self, "check");
    return started({ times: INITIAL_TIMES, probes: [], unhealthy: [], restartsUs: [] });
  },
  handleInfo(ctx, message, state) {
    if (message === "check") return noreply(checkServers(ctx, state));
    if (isTagged(message, "times")) return noreply({ ...state, times: message[1] as Times });
    if (!Array.isArray(message) || !(message[0] instanceof Pid)) return noreply(state);
    const probes = state.probes.map((one) => (one.pid === message[0] ? { ...one, askedUs: null } : one));
    return noreply({ ...state, probes });
  },
});

function conditionsOf(
  ctx: Context,
  times: Times,
  { node, heardUs, report }: Watch["nodes"][number],
): Condition[] {
  const [name, silentUs] = [nodeName(node), ctx.now() - heardUs];
  const unhealthy = (subject: string): Condition => ({ rule: "service_unhealthy", subject, value: 1 });
  const ttlUs = REPORT_TTL_INTERVALS * Math.max(times.intervalUs, report?.times.intervalUs ?? 0);
  if (silentUs >= ttlUs) {
    if (report !== null && silentUs >= times.restartAfterUs && ctx.connectedNodes().includes(node))
      ctx.exit(report.monitor, "kill");
    return [unhealthy(name)];
  }
  if (report === null) return [];
  return [
    ...report.unhealthy.map((server) => unhealthy(`${name}:${server}`)),
    { rule: "restart_storm", subject: name, value: report.restarts },
  ];
}

const watchModule = asService<Watch>(
  defineServer<Watch>(WATCH, {
    init: (ctx) =>
      started({
        times: INITIAL_TIMES,
        nodes: EXTRA_NODES.valuesIn(ctx).map(({ node }) => ({ node, heardUs: ctx.now(), report: null })),
      }),
    handleCast(ctx, request: Term, state) {
      if (!((request as Partial<Report> | null)?.monitor instanceof Pid)) return noreply(state);
      const report = request as Report;
      const { node } = report.monitor;
      const isCurrent = Object.entries(state.times).every(
        ([key, us]) => report.times[key as keyof Times] === us,
      );
      if (!isCurrent) ctx.send(report.monitor, ["times", state.times]);
      const heard = { node, heardUs: ctx.now(), report };
      return noreply({ ...state, nodes: state.nodes.map((one) => (one.node === node ? heard : one)) });
    },
  }),
  {
    health: (ctx, { times, nodes }) => ({
      ...HEALTHY,
      conditions: nodes.flatMap((one) => conditionsOf(ctx, times, one)),
    }),
    configChanged: (_ctx, settings, state) => ({ ...state, times: timesOf(settings) }),
  },
);

const rootModule = defineSupervisor(ROOT, (_ctx, [module, args]: readonly [string, Term]) => [
  "ok",
  [{ intensity: 10, period: 5 }, [namedSupervisor(module, args), namedServer(EXTRA_NODE_MONITOR)]],
]);

export const EXTRA_NODE_MONITORING: ClusterExtension = {
  modules: [rootModule, monitorModule, watchModule],
  children: () => [namedServer(WATCH)],
  services: [{ name: WATCH, dependsOn: [CONFIG_SERVER] }],
};

/** Puts the monitor beside the supervisor that an extra node starts with `root`. */
export function withMonitor([root, start, supervisor]: Mfa): Mfa {
  return [root, start, [ROOT, supervisor]];
}
