/** The inspector's page of a node. */

import { formatDuration } from "#analysis/figures/numbers.ts";
import type { Run } from "#analysis/run/run.ts";
import { labelNode, nodeName, pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { readServer } from "#foundation/consensus/index.ts";
import type { InspectorAction, InspectorAssigns, InspectorSection } from "../assigns/views.ts";
import { type ProcessFacts, processFacts, statusOf } from "./process-facts.ts";
import { type WhyContext, whyOf } from "./why-rows.ts";
import { newsOfNode } from "./why-subject.ts";

export function inspectNode(context: WhyContext, index: number): InspectorAssigns {
  const { run } = context;
  const node = run.world.nodes[index] as Node;
  const news = node.up ? newsOfNode(run, index) : { node: index, seq: node.trace.seq };
  const server = readServer(node);
  const elected = run.world.scenario.election?.(node);
  // If an election service also has a leader, the Raft role is labelled as such.
  const inLog = elected === undefined ? "" : " in Raft";
  const state = !node.up ? "down" : node.paused ? "paused" : "up";
  return {
    target: node.name,
    kind: "node",
    title: index === run.world.scenario.outsideNode ? `Clients (node ${node.name})` : `Node ${node.name}`,
    subtitle:
      server === undefined ? state : `${state}, ${server.role} in term ${server.term}${inLog && " in Raft"}`,
    about:
      index === run.world.scenario.outsideNode
        ? "A simulated machine outside the cluster. Its clients send the requests."
        : "A simulated machine. It runs processes, which reach other nodes only by messages.",
    gone: null,
    facts: [
      { name: "State", value: state, target: null },
      { name: "Starts", value: String(node.incarnation), target: null },
      { name: "Processes", value: String(node.processCount), target: null },
      { name: "Connected to", value: connectedTo(run, node), target: null },
      { name: "Events", value: String(node.trace.seq), target: null },
      { name: "Disk", value: pluralize(node.disk.files.size, "key"), target: null },
      ...(server === undefined
        ? []
        : [
            ...(elected === undefined ? [] : [leaderFact("Elected leader", elected.leader)]),
            { name: `Role${inLog}`, value: server.role, target: null },
            { name: `Term${inLog}`, value: String(server.term), target: null },
            leaderFact(`Follows${inLog}`, server.leader),
            { name: "Commit index", value: `${server.commitIndex} of ${server.lastIndex}`, target: null },
          ]),
    ],
    sections: [processesOf(node), linksOf(run, node)],
    actions: actionsOf(run, node),
    why: news === undefined ? null : whyOf(context, news),
  };
}

function connectedTo(run: Run, node: Node): string {
  const names = Array.from(node.connected).sort((a, b) => a - b);
  return names.length === 0
    ? "none"
    : names.map((index) => labelNode(index, run.world.scenario.outsideNode)).join(", ");
}

function leaderFact(name: string, leader: number | null | undefined): InspectorAssigns["facts"][number] {
  return leader === undefined || leader === null
    ? { name, value: "no leader known", target: null }
    : { name, value: nodeName(leader), target: nodeName(leader) };
}

function processesOf(node: Node): InspectorSection {
  return {
    title: "Processes",
    rows: [...processFacts(node, PROCESSES_MAX).map(processRow), ...furtherRow(node)],
    empty: "None: the node is down. Restart it to bring them back.",
  };
}

/** The inspector lists only this many; the processes page lists them all. */
const PROCESSES_MAX = 200;

function processRow({ process, label }: ProcessFacts): InspectorSection["rows"][number] {
  const pid = process.pid.toString();
  const detail = `${statusOf(process)}, mailbox ${process.mailboxLength}`;
  return { text: `${label} ${pid}`, detail, target: pid };
}

function furtherRow(node: Node): InspectorSection["rows"] {
  const more = node.processCount - PROCESSES_MAX;
  return more <= 0
    ? []
    : [{ text: `and ${more} more`, detail: "see Supervisors › Processes for all of them", target: null }];
}

function linksOf(run: Run, node: Node): InspectorSection {
  const { network } = run.world;
  const others = run.world.nodes.filter((other) => other !== node);
  return {
    title: "Links",
    rows: others.map((other) => {
      const [a, b] = node.index < other.index ? [node, other] : [other, node];
      const cut = network.isCut(a.index, b.index);
      return {
        text: `to ${labelNode(other.index, run.world.scenario.outsideNode)}`,
        detail: cut ? "cut" : formatDuration(network.meanLatencyUs(node.index, other.index)),
        target: `${a.name}-${b.name}`,
      };
    }),
    empty: "This cluster has a single node.",
  };
}

function actionsOf(run: Run, node: Node): InspectorAction[] {
  const target = node.name;
  if (!node.up)
    return [{ label: "Restart node", key: "X", danger: false, action: { kind: "restart_node", target } }];
  const others = run.world.nodes.filter((other) => other !== node);
  const isolated =
    others.length > 0 && others.every((other) => run.world.network.isCut(node.index, other.index));
  const actions: InspectorAction[] = [
    { label: "Crash node", key: "X", danger: true, action: { kind: "crash_node", target } },
    node.paused
      ? { label: "Resume node", key: "P", danger: false, action: { kind: "resume_node", target } }
      : { label: "Pause node", key: "P", danger: true, action: { kind: "pause_node", target } },
  ];
  if (others.length > 0) {
    actions.push(
      isolated
        ? {
            label: "Heal all links",
            key: "C",
            danger: false,
            action: { kind: "heal_all", target: "network" },
          }
        : {
            label: "Isolate node",
            key: "C",
            danger: true,
            action: { kind: "partition", target: "network", group: [target] },
          },
    );
  }
  const server = readServer(node);
  if (server !== undefined) {
    const pid = server.process.pid.toString();
    const isLeader = server.role === "leader" && run.world.scenario.election === undefined;
    const label = isLeader ? "Kill the leader process" : "Kill the consensus process";
    actions.push({
      label,
      key: "K",
      danger: true,
      action: { kind: "kill_process", target: pid, reason: "kill" },
    });
  }
  return actions;
}
