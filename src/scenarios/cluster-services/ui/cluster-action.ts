/** The Cluster page's primary button: it cuts off the largest minority of the nodes, and afterwards undoes the damage. */

import { listed } from "#beam/base/index.ts";
import type { Action } from "#worker/protocol.ts";
import type { ClusterAssigns } from "../view/cluster-assigns.ts";

export function clusterAction({ order, nodes, cuts, platform }: ClusterAssigns): {
  readonly label: string;
  readonly action: Action;
} {
  if (cuts.length > 0) return { label: "Heal all links", action: { kind: "heal_all", target: "network" } };
  const members = order.filter((_, index) => !platform?.picture.nodes[index]?.isExtra);
  const down = members.find((id) => nodes[id]?.status === "down");
  if (down !== undefined) return { label: `Restart ${down}`, action: { kind: "restart_node", target: down } };
  const [only = "n1", second] = members;
  if (second === undefined) return { label: `Crash ${only}`, action: { kind: "crash_node", target: only } };
  const group = members.slice(-Math.max(1, Math.floor((members.length - 1) / 2)));
  return {
    label: `Cut off ${group.length > 2 ? `${group.length} nodes` : listed(group)}`,
    action: { kind: "partition", target: "network", group },
  };
}
