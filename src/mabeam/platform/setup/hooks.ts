/** The hooks by which features change how the cluster is set up. */

import type { SupervisionConfig } from "#foundation/distributed-supervision/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { VariablesArgs } from "../../coordination/index.ts";

/** At most so many of the first nodes vote in Raft; the others are learners. The lowest value counts. */
export const MAX_VOTERS = defineHook<number>("max_voters");

/** Replace the distributed supervisor's settings. A later feature's win. */
export const SUPERVISION_SETTINGS = defineHook<Partial<SupervisionConfig>>("supervision_settings");

/** Rewrite the arguments of the variables server, such as the range of a variable. */
export const VARIABLES_SETTINGS = defineHook<(args: VariablesArgs) => VariablesArgs>("variables_settings");

/** Agents that the adding feature starts and stops. Other features that start and stop agents leave these alone. */
export const RESERVED_AGENTS = defineHook<string>("reserved_agents");
