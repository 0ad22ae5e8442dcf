/**
 * shared-press: five printers on five nodes share one press. They start each sheet together (a barrier), print one after the
 * other (a lock with a lease), and count their sheets without coordination (a mergeable counter). The locks, the barriers
 * and the placement of the cluster's jobs are three state machines on one replicated log.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { type ChildSpec, defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { LOCK_CHECKERS, PLACEMENT_CHECKERS, SHARED_DATA_CHECKERS } from "#foundation/checkers/index.ts";
import { CONSENSUS, CONSENSUS_ACTIONS, consensusModule, RAFT_CHECKERS } from "#foundation/consensus/index.ts";
import {
  DISTRIBUTED_SUPERVISION_MODULES,
  distributedSupervisionChild,
  PLACEMENT,
  PLACEMENT_MACHINE,
} from "#foundation/distributed-supervision/index.ts";
import {
  BARRIER_MACHINE,
  composeMachines,
  LOCK_MACHINE,
  primitivesChild,
  primitivesModule,
} from "#foundation/primitives/index.ts";
import { sharedDataChild, sharedDataModule } from "#foundation/shared-data/index.ts";
import { manifest } from "../manifest.ts";
import { CLUSTER_JOB_MODULES, JOBS, jobDescriberChild } from "../model/cluster-jobs.ts";
import { PRESS_MODULES, pressChildren } from "../model/press.ts";
import { pressIsFenced } from "../model/press-checker.ts";
import { pressIn, recordPress } from "../model/press-record.ts";

const NODES = [0, 1, 2, 3, 4];

const machine = composeMachines("shared_machines", [
  LOCK_MACHINE as never,
  BARRIER_MACHINE as never,
  PLACEMENT_MACHINE as never,
]);

const logServer: ChildSpec = {
  id: CONSENSUS,
  start: [
    "gen_server",
    "start_link",
    [CONSENSUS, { machine: machine.name, members: NODES }, { name: CONSENSUS }],
  ],
};

const pressRoot = defineSupervisor("press_root", (ctx, parameters: SharedPressParameters) => {
  const printers = {
    parties: NODES.length,
    thinkUs: Math.round(Number(parameters.thinkMs) * 1_000),
    printUs: Math.round(Number(parameters.printMs) * 1_000),
  };
  return [
    "ok",
    [
      { strategy: "one_for_one", intensity: 30, period: 10 },
      [
        logServer,
        primitivesChild(),
        sharedDataChild({ nodes: NODES, gossipUs: 200_000 }),
        distributedSupervisionChild({ statePath: [PLACEMENT] }),
        jobDescriberChild(),
        ...pressChildren(ctx.node, printers, parameters.fencing !== false),
      ],
    ],
  ];
});

const PARAMETERS = [
  { name: "thinkMs", title: "Pause between records (ms)", initial: 200, min: 1, max: 60_000 },
  { name: "printMs", title: "Time to prepare a record (ms)", initial: 100, min: 1, max: 60_000 },
  { name: "fencing", title: "The store checks fencing tokens", initial: true },
] as const satisfies readonly ParameterSpec[];

export type SharedPressParameters = ParametersOf<typeof PARAMETERS>;

export const sharedPress: Scenario<SharedPressParameters> = {
  ...summaryIn(manifest, "shared-press"),
  recordsHistory: true,
  nodes: NODES.length,
  link: { latencyUs: { kind: "shifted_exponential", shift: 2_000, mean: 3_000 }, minUs: 2_000, lossPpm: 0 },
  schedulers: 2,
  handlerCostUs: 20,
  // Long turns, so that faults occur in the middle of one.
  campaignParameters: { thinkMs: 50, printMs: 1_500 },
  laterProcesses: JOBS,
  resources: [],
  actions: CONSENSUS_ACTIONS,
  checkers: [
    ...LOCK_CHECKERS,
    pressIsFenced,
    ...SHARED_DATA_CHECKERS,
    ...PLACEMENT_CHECKERS,
    ...RAFT_CHECKERS,
    ...SUPERVISION_CHECKERS,
  ],
  code: () => [
    ...PLATFORM_MODULES,
    ROOT,
    pressRoot,
    consensusModule,
    { name: machine.name, callbacks: machine },
    primitivesModule,
    sharedDataModule,
    ...DISTRIBUTED_SUPERVISION_MODULES,
    ...CLUSTER_JOB_MODULES,
    ...PRESS_MODULES,
  ],
  whyExpected: (checker, nodes) =>
    checker === pressIsFenced.id && pressIn(nodes)?.isUnfenced
      ? "the store does not check tokens"
      : undefined,
  measure: recordPress,
  boot: (_node, { thinkMs, printMs, fencing }) => [
    "root",
    "start",
    ["press_root", { thinkMs, printMs, fencing }],
  ],
  ...optionalScript(PARAMETERS, "at 3 s: pause n3 for 5 s"),
};
