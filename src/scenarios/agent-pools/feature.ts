/** The platform's agents also work off a stream of jobs, in pools that grow and shrink. */

import { type ChildSpec, defineSupervisor, namedServer, namedSupervisor } from "#beam/otp/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import {
  type ClusterExtension,
  type ClusterSetup,
  MAY_START_AGENT,
  type PlatformFeature,
  RESERVED_AGENTS,
} from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { createLoadBalancer } from "./model/load-balancer.ts";
import { createMachine } from "./model/machine.ts";
import { LOAD_BALANCER, ORCHESTRATOR, POOL_MANAGER, WORKLOAD } from "./model/names.ts";
import { ORCHESTRATOR_TASKS, orchestratorModule } from "./model/orchestrator.ts";
import { poolManagerModule } from "./model/pool-server.ts";
import { mayStart } from "./model/restart-policy.ts";
import { createWorkerRole } from "./model/worker-role.ts";
import { COPY_ROW } from "./model/workload-state.ts";
import { type AgentPoolsParameters, initialState, PARAMETERS } from "./parameters.ts";
import { readTraffic, summarizeWorkload } from "./readings.ts";
import { en } from "./text/en.ts";

const SUPERVISOR = "workload_sup";

const CHILDREN: readonly ChildSpec[] = [
  {
    id: ORCHESTRATOR_TASKS,
    start: ["task_supervisor", "start_link", [{ name: ORCHESTRATOR_TASKS }]],
    type: "supervisor",
  },
  ...[ORCHESTRATOR, POOL_MANAGER, LOAD_BALANCER].map((name) => namedServer(name)),
];

function cluster({ parameters, task, valuesOf }: ClusterSetup<AgentPoolsParameters>): ClusterExtension {
  const state = initialState(parameters, valuesOf(RESERVED_AGENTS));
  const supervisor = defineSupervisor(SUPERVISOR, (ctx) => {
    // The supervisor owns the table, so that the agents keep their policies and quotas while the pool manager restarts.
    ctx.tableNew(WORKLOAD, { access: "public" });
    ctx.tablePut(WORKLOAD, COPY_ROW, { state, members: [] });
    return ["ok", [{ strategy: "one_for_one", intensity: 12, period: 10 }, CHILDREN]];
  });
  return {
    modules: [
      supervisor,
      orchestratorModule,
      poolManagerModule,
      createLoadBalancer(Number(parameters.nodes), state),
    ],
    children: () => [namedSupervisor(SUPERVISOR)],
    services: [
      { name: ORCHESTRATOR, dependsOn: [] },
      { name: POOL_MANAGER, dependsOn: [CONSENSUS] },
      { name: LOAD_BALANCER, dependsOn: [] },
    ],
    machines: [createMachine(state)],
    role: createWorkerRole(task.heldOut, state.reserved),
  };
}

export const FEATURE: PlatformFeature<AgentPoolsParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  // Two agents in each pool, so that pools can shrink, and now and then a crash or an exceeded quota.
  campaignParameters: {
    nodes: 3,
    agentsPerNode: 2,
    jobsPerSecond: 12,
    cpuQuotaPercent: 60,
    restartPolicy: "delayed",
    restartDelayMs: 500,
    crashPerMille: 30,
  },
  hooks: () => [MAY_START_AGENT.add(mayStart)],
  cluster,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sample: readTraffic,
  keyResults: ["jobs"],
  summarize: (nodes) => ({ pools: summarizeWorkload(nodes) }),
};
