/** The modules of the agent layer. The platform adds the agent itself, the log's state machine and the datasets. */

import type { Module } from "#beam/kernel/index.ts";
import { consensusModule } from "#foundation/consensus/index.ts";
import { variablesModule } from "../../coordination/index.ts";
import { agentDirectoryModule } from "./agent-directory.ts";
import { agentStatesModule } from "./agent-states.ts";
import { experimentTurnModule } from "./experiment-turn.ts";
import { NODE_MODULES } from "./node-children.ts";
import { clerkModule } from "./presence.ts";

export const AGENT_MODULES: readonly Module[] = [
  consensusModule,
  variablesModule,
  agentDirectoryModule,
  agentStatesModule,
  clerkModule,
  experimentTurnModule,
  ...NODE_MODULES,
];
