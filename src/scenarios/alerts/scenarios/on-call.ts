/**
 * on-call: a front end and four servers. At a random time a fault hits one, and the front end sees only slow replies. Used by
 * `../incidents`.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Node, Process } from "#beam/kernel/index.ts";
import { defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import {
  ALERT_ACTIONS,
  ALERT_CHECKERS,
  ALERT_EVENTS,
  type AlertRule,
  alertsChild,
  alertsModule,
  readAlertServers,
  thresholdsOf,
  valuesOf,
} from "#foundation/alerts/index.ts";
import { telemetryChild, telemetryModule } from "#foundation/telemetry/index.ts";
import { manifest } from "../manifest.ts";
import {
  CALL_METRIC,
  deskChildren,
  ON_CALL_MODULES,
  SERVER,
  SERVER_CHILDREN,
  SERVER_NODES,
} from "../model/on-call-shop.ts";
import { drawTrouble } from "../model/on-call-trouble.ts";

const SLOW = "slow";

/** The threshold must be exceeded for a while, so that a transient stall is visibly over when the alert fires. */
const rule = (threshold: number): AlertRule => ({
  id: SLOW,
  title: "Slowest 1 in 100 answers",
  metric: CALL_METRIC.id,
  measure: "p99",
  unit: "ms",
  over: "all",
  windowUs: 10 * SECOND_US,
  when: "above",
  threshold,
  forUs: 5 * SECOND_US,
  slackPercent: 10,
});

const root = defineSupervisor(
  "on_call_root",
  (_ctx, [node, parameters]: readonly [number, OnCallParameters]) => [
    "ok",
    [
      { strategy: "one_for_one", intensity: 10, period: 60 },
      node === 0
        ? [
            telemetryChild({ catalogue: ALERT_EVENTS, metrics: [CALL_METRIC] }),
            alertsChild({ rules: [rule(Number(parameters.slowMs))], everyUs: SECOND_US, pager: null }),
            ...deskChildren(Number(parameters.callsPerSecond)),
          ]
        : SERVER_CHILDREN,
    ],
  ],
);

/** A chart with one line per server, for a value read from its process. */
function ofServers(pick: (process: Process) => number): ScenarioChart["read"] {
  return (nodes) =>
    Object.fromEntries(
      SERVER_NODES.flatMap((name, i) => {
        const process = serverOf(nodes[i + 1]);
        return process === undefined ? [] : [[name, pick(process)]];
      }),
    );
}

function serverOf(node: Node | undefined): Process | undefined {
  const pid = node?.up === true ? node.names.get(SERVER) : undefined;
  return pid === undefined ? undefined : node?.find(pid);
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: SLOW,
    title: "p99 latency",
    unit: "ms",
    kind: "level",
    read(nodes) {
      const servers = readAlertServers(nodes);
      const value = valuesOf(servers, SLOW)["all"];
      return { ...(value === undefined ? {} : { p99: value }), ...thresholdsOf(servers, [SLOW]) };
    },
    limits: [SLOW],
  },
  {
    id: "waiting",
    title: "Mailbox length by server",
    unit: "",
    kind: "level",
    read: ofServers(({ mailboxLength }) => mailboxLength),
  },
  {
    id: "handled",
    title: "Messages handled by server",
    unit: "per s",
    kind: "count",
    read: ofServers(({ handled }) => handled),
  },
  {
    id: "busy",
    title: "Busy time by server",
    unit: "ms per s",
    kind: "count",
    read: ofServers(({ busyUs }) => busyUs / 1_000),
  },
];

const PARAMETERS = [
  { name: "callsPerSecond", title: "Calls per second", initial: 40, min: 1, max: 200 },
  { name: "slowMs", title: "p99 alert threshold (ms)", initial: 500, min: 1, max: 60_000 },
] as const satisfies readonly ParameterSpec[];

type OnCallParameters = ParametersOf<typeof PARAMETERS>;

export const onCall: Scenario<OnCallParameters> = {
  ...summaryIn(manifest, "on-call"),
  nodes: SERVER_NODES.length + 1,
  link: { latencyUs: { kind: "uniform", low: 1_000, high: 3_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 4,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  resources: [],
  charts: CHARTS,
  actions: ALERT_ACTIONS,
  checkers: [...ALERT_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [...PLATFORM_MODULES, ROOT, root, telemetryModule, alertsModule, ...ON_CALL_MODULES],
  boot: (node, parameters) => ["root", "start", ["on_call_root", [node, parameters]]],
  drawScript: drawTrouble,
};
