/** The faults that the page of a user's own agents offers. They hit the selected agent or its node. */

import { partitionOf } from "#analysis/cluster/partition.ts";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import type { Run } from "#analysis/run/run.ts";
import { labelAgent, listedUpTo, nodeName } from "#beam/base/index.ts";
import { readMistake, readOwnAgents, readStatus } from "#mabeam/platform/index.ts";
import {
  aimAtLeader,
  killOffer,
  listOtherCures,
  type Offer,
  type Offers,
  restartToggle,
  slowToggle,
  trafficToggle,
  workingNodes,
} from "./offers.ts";

interface SelectedAgent {
  readonly agent: string;
  readonly kind: string;
  readonly node: string | null;
  readonly isWorking: boolean;
}

export function teamOffers(
  run: Run,
  selected?: SelectedAgent,
  status = readStatus(run.world),
  picture = readClusterPicture(run, status),
): Offers {
  const { nodes } = run.world;
  // The cluster is "Starting" until its second round of health checks, which comes long after the agents have begun.
  const isStarting =
    status.word === "Starting" &&
    readMistake(nodes) === undefined &&
    readOwnAgents(nodes).every(({ fields }) => fields === null);
  const working = workingNodes(picture);
  const followers = working.filter((node) => node !== picture.leader);
  const hosts = working.filter((node) => picture.agents.some((agent) => agent.node === node));
  const usual = hosts.findLast((node) => followers.includes(node)) ?? hosts[0];
  const chosen = selected?.isWorking ? selected : undefined;
  const target = chosen?.node ?? (usual === undefined || isStarting ? undefined : nodeName(usual));
  const onNode = (verb: string, kind: "crash_node" | "pause_node", description: string): Offer => ({
    title: `${verb} ${chosen?.node ?? "a node"}`,
    description,
    action: target === undefined ? null : { kind, target },
  });
  const crash = onNode("Crash", "crash_node", "Its agents stop, and messages to them are lost");
  const [restart, traffic, slow] = [restartToggle(picture), trafficToggle(run.world), slowToggle(run)];
  const minority = followers.slice(-Math.max(1, Math.floor((working.length - 1) / 2)));
  const kill = killOffer(picture);
  return {
    traffic,
    slow,
    handwriting: null,
    kill: chosen
      ? {
          ...kill,
          title: `Kill ${chosen.kind} ${labelAgent(chosen.agent)}`,
          action: { kind: "kill_process", target: `${chosen.node}:${chosen.agent}`, reason: "kill" },
        }
      : kill,
    crash: restart ?? { ...crash, isReverse: false },
    faults: [
      ...(restart ? [crash] : []),
      {
        title: "Split the network",
        description: `A partition cuts off ${listedUpTo(3, minority.map(nodeName)) || "a minority"}, whose agents run on`,
        action: working.length < 2 ? null : partitionOf(minority),
      },
      onNode("Pause", "pause_node", "It freezes, as in a long garbage collection"),
      {
        title: "Crash the Raft leader",
        description: "The node that leads the platform, not a leader among your agents",
        ...aimAtLeader(picture),
      },
      ...(slow.isReverse ? [] : [slow]),
    ],
    cures: listOtherCures(run, [traffic, restart ?? null]),
    isStarting,
  };
}
