/** Says which nodes still form a majority after a crash or partition. */

import { nodeName } from "../../engine/base/index.ts";
import { clusterNodes } from "../../engine/world/scenario.ts";
import type { World } from "../../engine/world/world.ts";
import {
  readConfiguration,
  readQuorum,
  readQuorumStatus,
} from "../../platform/foundation/consensus/index.ts";
import { sayNodes } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

/** Says which nodes can still commit or, without a replicated log, which nodes are left. */
export function majorityText(world: World, say: Say): string {
  const configuration = readConfiguration(world.nodes);
  if (configuration === undefined) {
    const left = clusterNodes(world).filter(({ up, paused }) => up && !paused);
    return left.length === 0 ? say("nobody_left", {}) : say("go_on", { nodes: sayNodes(left, say) });
  }
  const all = new Set([...configuration.voters, ...configuration.outgoing]).size;
  const quorum = readQuorum(world);
  if (quorum === undefined) return say("no_majority", { all });
  const { members, centre } = quorum;
  if (members.length === all) return say("reaches_all", { node: nodeName(centre) });
  return say("majority", { nodes: sayNodes(members, say), count: members.length, all });
}

/** The tone for an ongoing fault: bad if nothing can be committed or no node is running. */
export function faultTone(world: World): "warning" | "bad" {
  const isRunning = clusterNodes(world).some(({ up, paused }) => up && !paused);
  return !isRunning || readQuorumStatus(world)?.state === "lost" ? "bad" : "warning";
}
