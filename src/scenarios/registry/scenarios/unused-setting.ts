/**
 * unused-setting: two nodes keep their names in the registry server's state, so every lookup is a call. Then both are told to
 * use tables, which any process can read. n1 only stores the setting; n2 migrates its names. Both nodes return the same
 * results as before. Which of them has become faster?
 */

import { summaryIn } from "#analysis/catalog.ts";
import { quantileOfHistogram } from "#beam/numeric/index.ts";
import { type ChildSpec, defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { REGISTRY_CHECKERS } from "#foundation/checkers/index.ts";
import { MAP_BACKEND, REGISTRY_MODULES, registryChild } from "#foundation/registry/index.ts";
import { managedRegistryChild, managedRegistryModules } from "#foundation/registry/switching/index.ts";
import { ACTIONS } from "../actions.ts";
import { manifest } from "../manifest.ts";
import type { LookupFigures } from "../model/lookup-figures.ts";
import { BACKENDS, CALLERS, LOOKUP_MODULES, type LookupPlan, MEMBERS } from "../model/name-lookups.ts";
import { ADMIN } from "../model/names.ts";
import { readLookups } from "../readings/lookups.ts";

/** One figure of each node, by its name; null where there is none yet. */
function eachNode(pick: (figures: LookupFigures) => number | null): ScenarioChart["read"] {
  return (nodes) => {
    const lines: Record<string, number> = {};
    for (const node of nodes) {
      const figures = readLookups(node);
      const value = figures === undefined ? null : pick(figures);
      if (value !== null) lines[node.name] = value;
    }
    return lines;
  };
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "took",
    title: "p99 lookup latency since the configuration change",
    unit: "ms",
    kind: "level",
    better: "lower",
    read: eachNode(({ took }) =>
      took.count === 0 ? null : Math.round(quantileOfHistogram(took, 0.99)) / 1_000,
    ),
  },
  {
    id: "direct",
    title: "Lookups served from ETS",
    unit: "per s",
    kind: "count",
    read: eachNode(({ direct }) => direct),
  },
  {
    id: "asked",
    title: "Lookups served by the GenServer",
    unit: "per s",
    kind: "count",
    read: eachNode(({ asked }) => asked),
  },
  {
    id: "failed",
    title: "Failed lookups",
    unit: "per s",
    kind: "count",
    better: "lower",
    read: eachNode(({ failed }) => failed),
  },
];

const MANAGED_MODULES = managedRegistryModules({
  backends: [BACKENDS.after, BACKENDS.before],
  backend: () => BACKENDS.before,
  registersInCaller: () => false,
});

const lookupRoot = defineSupervisor("lookup_root", (_ctx, plan: LookupPlan) => {
  const child = (id: string, args: unknown): ChildSpec => ({
    id,
    start: ["gen_server", "start_link", [id, args as never, { name: id }]],
  });
  const { costUs } = plan;
  const registry = plan.isLive
    ? managedRegistryChild({ costUs })
    : registryChild({ backend: BACKENDS.before, costUs });
  return [
    "ok",
    [
      { strategy: "one_for_one", intensity: 10, period: 60 },
      [registry, child(ADMIN, plan), child(MEMBERS, null), child(CALLERS, plan)],
    ],
  ];
});

const PARAMETERS = [
  {
    name: "lookupsPerSecond",
    title: "Lookups per second on each node",
    initial: 400,
    min: 1,
    max: 2_000,
  },
  {
    name: "serverMs",
    title: "Registry service time (ms)",
    initial: 2,
    min: 0.1,
    max: 100,
  },
  { name: "switchAtS", title: "Time of the configuration change (s)", initial: 5, min: 1, max: 3_600 },
  {
    name: "switchBy",
    title: "Backend migration method",
    initial: "restart",
    choices: ["restart", "dual_write"],
  },
] as const satisfies readonly ParameterSpec[];

export type UnusedSettingParameters = ParametersOf<typeof PARAMETERS>;

export const unusedSetting: Scenario<UnusedSettingParameters> = {
  ...summaryIn(manifest, "unused-setting"),
  nodes: 2,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 16,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  campaignParameters: { lookupsPerSecond: 40, switchAtS: 2 },
  laterProcesses: ["registry_tables"],
  resources: [],
  charts: CHARTS,
  actions: ACTIONS,
  checkers: [...REGISTRY_CHECKERS, ...SUPERVISION_CHECKERS],
  code: ({ switchBy }) => [
    ...PLATFORM_MODULES,
    ROOT,
    lookupRoot,
    ...REGISTRY_MODULES,
    MAP_BACKEND,
    ...LOOKUP_MODULES,
    ...(switchBy === "dual_write" ? MANAGED_MODULES : []),
  ],
  boot: (node, { lookupsPerSecond, serverMs, switchAtS, switchBy }) => {
    const plan: LookupPlan = {
      isHeeded: node === 1,
      gapUs: Math.round(1_000_000 / Number(lookupsPerSecond)),
      costUs: Math.round(Number(serverMs) * 1_000),
      switchAtUs: Math.round(Number(switchAtS) * 1_000_000),
      ...(switchBy === "dual_write" && { isLive: true }),
    };
    return ["root", "start", ["lookup_root", plan]];
  },
};
