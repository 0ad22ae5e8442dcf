/**
 * wake-me: four servers handle twenty calls a second, and twenty times an hour one silently degrades. Three rules watch tail
 * latency at different thresholds, and a fourth watches the mean.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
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
  DRILL,
  DRILL_EVENTS,
  DRILL_MODULES,
  drillChild,
  NO_SCORE,
  type RuleScore,
  readDrill,
  sampleDrill,
} from "../model/wake-me-drill.ts";
import { ANSWER_METRIC, SERVERS, SHOP_MODULES, shopChildren } from "../model/wake-me-shop.ts";

/** Three rules on the same metric, from the lowest threshold (a light sleeper) to the highest. */
const SLEEPERS = ["light", "fair", "deep"] as const;
const MEAN = "mean";
const SERVER = "server";

function rulesOf(parameters: WakeMeParameters): readonly AlertRule[] {
  const number = (name: keyof WakeMeParameters): number => Number(parameters[name]);
  const windowUs = Math.round(number("windowS") * SECOND_US);
  const answers = {
    metric: ANSWER_METRIC.id,
    unit: "ms",
    over: "all",
    windowUs,
    when: "above",
    forUs: 0,
    slackPercent: 10,
  } as const;
  return [
    ...SLEEPERS.map(
      (id): AlertRule => ({
        ...answers,
        id,
        title: "Slowest 1 in 100 answers",
        measure: "p99",
        threshold: number(`${id}Ms`),
      }),
    ),
    { ...answers, id: MEAN, title: "Mean answer", measure: "mean", threshold: number("meanMs") },
    {
      ...answers,
      id: SERVER,
      title: "Slowest 1 in 100 of one server",
      measure: "p99",
      over: "each",
      threshold: number("serverMs"),
    },
    {
      ...answers,
      id: "silent",
      title: "Answers of one server",
      measure: "rate",
      unit: "per s",
      over: "each",
      when: "below",
      threshold: 1,
      forUs: 5 * SECOND_US,
    },
  ];
}

const root = defineSupervisor("wake_me_root", (_ctx, parameters: WakeMeParameters) => {
  const number = (name: keyof WakeMeParameters): number => Number(parameters[name]);
  const drill = {
    everyUs: Math.round(number("illEveryS") * SECOND_US),
    lastsUs: Math.round(number("illForS") * SECOND_US),
    traceUs: Math.round(number("windowS") * SECOND_US),
  };
  return [
    "ok",
    [
      { strategy: "one_for_one", intensity: 10, period: 60 },
      [
        telemetryChild({ catalogue: { ...ALERT_EVENTS, ...DRILL_EVENTS }, metrics: [ANSWER_METRIC] }),
        alertsChild({
          rules: rulesOf(parameters),
          everyUs: Math.round(number("lookEveryS") * SECOND_US),
          pager: DRILL,
        }),
        drillChild(drill),
        ...shopChildren(number("callsPerSecond")),
      ],
    ],
  ];
});

/** A chart with one line per rule, for a value from its score. */
function ofScore(pick: (score: RuleScore) => number | undefined): ScenarioChart["read"] {
  return (nodes) => {
    const scores = readDrill(nodes)?.scores;
    if (scores === undefined) return {};
    const figures = [...SLEEPERS, MEAN].map((id) => [id, pick(scores[id] ?? NO_SCORE)] as const);
    return Object.fromEntries(
      figures.flatMap(([id, figure]) => (figure === undefined ? [] : [[id, figure]])),
    );
  };
}

function slowest(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const servers = readAlertServers(nodes);
  const all = valuesOf(servers, SLEEPERS[0])["all"];
  const each = Object.values(valuesOf(servers, SERVER));
  const mean = sum(each) / each.length;
  return {
    ...(all === undefined ? {} : { p99: all }),
    ...(each.length === 0 ? {} : { "mean of p99s": mean }),
    ...thresholdsOf(servers, SLEEPERS),
  };
}

function ofServers(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const alerts = readAlertServers(nodes);
  const values = valuesOf(alerts, SERVER);
  const known = SERVERS.flatMap((name) => {
    const value = values[name];
    return value === undefined ? [] : [[name, value] as const];
  });
  return { ...Object.fromEntries(known), ...thresholdsOf(alerts, [SERVER]) };
}

function means(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const servers = readAlertServers(nodes);
  const all = valuesOf(servers, MEAN)["all"];
  return { ...(all === undefined ? {} : { answer: all }), ...thresholdsOf(servers, [MEAN]) };
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "slowest",
    title: "p99 latency",
    unit: "ms",
    kind: "level",
    better: "lower",
    read: slowest,
    limits: SLEEPERS,
  },
  {
    id: "mean",
    title: "Mean latency",
    unit: "ms",
    kind: "level",
    better: "lower",
    read: means,
    limits: [MEAN],
  },
  {
    id: "servers",
    title: "p99 latency by server",
    unit: "ms",
    kind: "level",
    read: ofServers,
    limits: [SERVER],
  },
  {
    id: "found",
    title: "Incidents detected",
    unit: "",
    kind: "level",
    better: "higher",
    read: ofScore(({ found }) => found),
  },
  {
    id: "delay",
    title: "Mean time to detect",
    unit: "s",
    kind: "level",
    better: "lower",
    read: ofScore(({ found, delayUs }) => (found === 0 ? undefined : delayUs / found / SECOND_US)),
  },
  {
    id: "for_nothing",
    title: "False alarms",
    unit: "",
    kind: "level",
    better: "lower",
    read: ofScore(({ falseCalls }) => falseCalls),
  },
];

const PARAMETERS = [
  { name: "lightMs", title: "Low p99 threshold, rule “light” (ms)", initial: 85, min: 1, max: 60_000 },
  { name: "fairMs", title: "Medium p99 threshold, rule “fair” (ms)", initial: 400, min: 1, max: 60_000 },
  { name: "deepMs", title: "High p99 threshold, rule “deep” (ms)", initial: 1_000, min: 1, max: 60_000 },
  { name: "meanMs", title: "Mean latency threshold (ms)", initial: 400, min: 1, max: 60_000 },
  {
    name: "serverMs",
    title: "Per-server p99 threshold (ms)",
    initial: 2_000,
    min: 1,
    max: 60_000,
  },
  { name: "windowS", title: "Rule window (s)", initial: 30, min: 1, max: 600 },
  { name: "lookEveryS", title: "Evaluation interval (s)", initial: 5, min: 1, max: 600 },
  { name: "illEveryS", title: "Time between incidents (s)", initial: 180, min: 2, max: 3_600 },
  { name: "illForS", title: "Incident duration (s)", initial: 60, min: 1, max: 3_600 },
  { name: "callsPerSecond", title: "Calls per second", initial: 20, min: 1, max: 200 },
] as const satisfies readonly ParameterSpec[];

type WakeMeParameters = ParametersOf<typeof PARAMETERS>;

export const wakeMe: Scenario<WakeMeParameters> = {
  ...summaryIn(manifest, "wake-me"),
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 16,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  campaignParameters: { windowS: 1, lookEveryS: 1, illEveryS: 4, illForS: 2, lightMs: 60 },
  resources: [],
  charts: CHARTS,
  sample: sampleDrill,
  actions: ALERT_ACTIONS,
  checkers: [...ALERT_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [
    ...PLATFORM_MODULES,
    ROOT,
    root,
    telemetryModule,
    alertsModule,
    ...DRILL_MODULES,
    ...SHOP_MODULES,
  ],
  boot: (_node, parameters) => ["root", "start", ["wake_me_root", parameters]],
};
