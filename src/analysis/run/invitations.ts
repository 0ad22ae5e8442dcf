/** The first action that the page suggests in a scenario, and the suggestions that several scenarios share. */

import { nodeName } from "#beam/base/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { World } from "#beam/world/world.ts";
import { readLeader } from "#foundation/consensus/index.ts";

export interface SuggestedAction {
  /** The node or process at which the button points. */
  readonly target: string;
  readonly label: string;
  readonly action: Action;
  /** The period in which it shows its point. The page goes ahead or back to that period. */
  readonly within?: { readonly fromUs: number; readonly untilUs: number };
}

/** Undefined while there is nothing to suggest. Must not touch the world. */
export type Invite = (world: World) => SuggestedAction | undefined;

export const inviteToKillLeader: Invite = ({ nodes }) => {
  const leader = readLeader(nodes);
  if (leader === undefined) return undefined;
  return {
    target: nodeName(leader.node),
    label: "Kill the leader",
    action: { kind: "kill_process", target: leader.process.pid.toString(), reason: "kill" },
  };
};

export const inviteToCutMinority: Invite = ({ nodes, network }) => {
  const leader = readLeader(nodes);
  const isCut = nodes.some((a) => nodes.some((b) => a !== b && network.isCut(a.index, b.index)));
  if (leader === undefined || isCut) return undefined;
  const node = nodeName(leader.node);
  const other = nodeName((leader.node + 1) % nodes.length);
  return {
    target: node,
    label: `Cut off ${node} and ${other}`,
    action: { kind: "partition", target: "network", group: [node, other] },
  };
};
