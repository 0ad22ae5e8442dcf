/**
 * The processes of a node that takes part: a consensus server, and beside it the agent layer.
 *
 *   root (the scenario's)
 *   ├─ consensus
 *   └─ agent_layer           rest_for_one: who depends on a lost part is restarted with it
 *      ├─ agent_directory
 *      ├─ agent_states
 *      ├─ variables
 *      └─ the supervisor of the node's agents
 *
 * The variables server follows the consensus server by a monitor, so the two may be restarted independently.
 */

import type { Blocking, Context, Module, Term } from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineSupervisor,
  namedServer,
  namedSupervisor,
  type StartResult,
  type SupervisorInit,
  startLink,
} from "#beam/otp/index.ts";
import { CONSENSUS, type ConsensusArgs } from "#foundation/consensus/index.ts";
import { VARIABLES, type VariablesArgs } from "../../coordination/index.ts";
import { machineNameFor } from "../../variables/index.ts";
import { AGENT_DIRECTORY } from "./agent-directory.ts";
import { AGENT_STATES } from "./agent-states.ts";

const AGENT_LAYER = "agent_layer";
const VARIABLES_LOG = "variables_log";

/** Start arguments of the log. The active seeded bug selects the machine. */
type LogOptions = Omit<ConsensusArgs, "machine">;

/** What runs on one node. */
type AgentNodeConfig = {
  /** Members of the cluster and, if wished, times of the protocol. */
  readonly consensus: LogOptions;
  readonly variables: VariablesArgs;
  /** The supervisor of the agents. */
  readonly supervisor: ChildSpec;
};

/** Children for the root supervisor of a node, in start order; one_for_one suits them. */
export function agentNodeChildren(config: AgentNodeConfig): readonly [log: ChildSpec, layer: ChildSpec] {
  return [
    { id: CONSENSUS, start: [VARIABLES_LOG, "start_link", [config.consensus as Term]] },
    namedSupervisor(AGENT_LAYER, config),
  ];
}

const agentLayer = defineSupervisor(
  AGENT_LAYER,
  (_ctx, config: AgentNodeConfig): SupervisorInit => [
    "ok",
    [
      { strategy: "rest_for_one", intensity: 5, period: 10 },
      [
        namedServer(AGENT_DIRECTORY, null),
        namedServer(AGENT_STATES, null),
        namedServer(VARIABLES, config.variables as Term),
        config.supervisor,
      ],
    ],
  ],
);

/** Starts the consensus server with the variables machine, or with its variant for the active seeded bug. */
const variablesLog: Module = {
  name: VARIABLES_LOG,
  functions: {
    start_link: (ctx: Context, options: LogOptions): Blocking<StartResult> => {
      const machine = machineNameFor((name) => ctx.hasDefect(name));
      return startLink(ctx, CONSENSUS, { machine, ...options } as Term, { name: CONSENSUS });
    },
  },
};

/** The supervisor of the agent layer and the start of its log; list them in a scenario's code. */
export const NODE_MODULES: readonly Module[] = [agentLayer, variablesLog];
