/**
 * cluster-services: five nodes, each with a failure detector, membership (SWIM), leader election and distributed supervision.
 * Six jobs are declared once, and the cluster keeps one copy of each running on some node.
 *
 * The script: n3 pauses briefly and is wrongly suspected. Then n4 and n5 are partitioned away, stop their jobs when their
 * leases expire, and get them back after the partition heals. Throughout, one link replays old messages.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { type ChildSpec, defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { SERVICE_CHECKERS } from "#foundation/checkers/index.ts";
import { CONSENSUS, CONSENSUS_ACTIONS, consensusModule, RAFT_CHECKERS } from "#foundation/consensus/index.ts";
import { detectorChild, failureDetectorModule, phiPolicy } from "#foundation/detectors/index.ts";
import {
  DISTRIBUTED_SUPERVISION_MODULES,
  distributedSupervisionChild,
  PLACEMENT,
} from "#foundation/distributed-supervision/index.ts";
import {
  type ElectionOptions,
  electionChild,
  electionModule,
  readElectionOn,
} from "#foundation/election/index.ts";
import { membershipChild, membershipModule } from "#foundation/membership/index.ts";
import { ACTIONS } from "../actions.ts";
import { manifest } from "../manifest.ts";
import { CLUSTER_JOB_MODULES, JOBS, jobDescriberChild } from "../model/cluster-jobs.ts";
import { operatorModule } from "../model/operator.ts";

const MEMBERS = [0, 1, 2, 3, 4];
const HEARTBEAT_US = 100_000;

type Protocol = ElectionOptions["protocol"];

const logServer: ChildSpec = {
  id: CONSENSUS,
  start: [
    "gen_server",
    "start_link",
    [CONSENSUS, { machine: PLACEMENT, members: MEMBERS }, { name: CONSENSUS }],
  ],
};

const servicesRoot = defineSupervisor("services_root", (_ctx, parameters: ClusterServicesParameters) => {
  const leaseUs = Math.round(Number(parameters.leaseMs) * 1_000);
  return [
    "ok",
    [
      { strategy: "one_for_one", intensity: 30, period: 10 },
      [
        detectorChild({ peers: MEMBERS, heartbeatUs: HEARTBEAT_US, policy: phiPolicy(HEARTBEAT_US) }),
        membershipChild({ seeds: MEMBERS }),
        electionChild({ protocol: parameters.election as Protocol, members: MEMBERS }),
        logServer,
        distributedSupervisionChild({ leaseUs, graceUs: leaseUs / 5, renewUs: leaseUs / 5 }),
        jobDescriberChild(),
      ],
    ],
  ];
});

export const PARAMETERS = [
  { name: "election", title: "Election protocol", initial: "terms", choices: ["terms", "bully"] },
  {
    name: "leaseMs",
    title: "Job lease (ms)",
    initial: 2_000,
    min: 500,
    max: 60_000,
  },
] as const satisfies readonly ParameterSpec[];

export type ClusterServicesParameters = ParametersOf<typeof PARAMETERS>;

export const clusterServices: Scenario<ClusterServicesParameters> = {
  ...summaryIn(manifest, "cluster-services"),
  nodes: MEMBERS.length,
  link: { latencyUs: { kind: "shifted_exponential", shift: 2_000, mean: 3_000 }, minUs: 2_000, lossPpm: 0 },
  schedulers: 2,
  handlerCostUs: 20,
  laterProcesses: JOBS,
  resources: [],
  actions: [...CONSENSUS_ACTIONS, ...ACTIONS],
  checkers: [...SERVICE_CHECKERS, ...RAFT_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [
    ...PLATFORM_MODULES,
    ROOT,
    servicesRoot,
    failureDetectorModule,
    membershipModule,
    electionModule,
    consensusModule,
    ...DISTRIBUTED_SUPERVISION_MODULES,
    ...CLUSTER_JOB_MODULES,
    operatorModule,
  ],
  election: readElectionOn,
  boot: (_node, { election, leaseMs }) => ["root", "start", ["services_root", { election, leaseMs }]],
  ...optionalScript(
    PARAMETERS,
    `
    at 1 s: disturb n2-n5, copies 20 %, replay within 300 ms
    at 4 s: pause n3 for 700 ms
    at 8 s: cut off n4, n5 for 8 s
  `,
  ),
};
