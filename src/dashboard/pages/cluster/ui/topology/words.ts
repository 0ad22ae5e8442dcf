/** The topology in words: accessible names, tooltips and captions. Each fact is worded once, so that picture and tables agree. */

import type { NodeStatus, StageAssigns, StageLink, StageNode, StageProcess } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";
import type { Tone } from "../../../../parts/picture/tone.ts";
import { formatCount, formatNumber } from "../../../../parts/widgets/format.ts";
import { counted } from "../../../../parts/widgets/words.ts";
import { findProcess } from "./actions.ts";

/** An estimate for 13 px type, since a picture does not measure its texts. */
export const CHARACTER_WIDTH = 7;
/** From this length a mailbox counts as a backlog. */
export const MAILBOX_LONG = 20;

export function nodesOf({ order, nodes }: StageAssigns): readonly StageNode[] {
  return order.flatMap((id) => nodes[id] ?? []);
}

/** Nodes that can still reach each other during a partition. */
export interface Side {
  readonly letter: string;
  /** Positions in the order of the nodes. */
  readonly indices: readonly number[];
  /** "partition A: 2 of 5 nodes, no majority". */
  readonly caption: string;
  /** It has more nodes than each other side, and a leader if the run elects one. */
  readonly isWorking: boolean;
}

/** Empty without a partition. A node that is down is on no side, or a crash would look like a partition. */
export function sidesOf(stage: StageAssigns): readonly Side[] {
  const islands = new Map<number, number[]>();
  for (const [index, { island, status, isOutside }] of nodesOf(stage).entries())
    if (status !== "down" && !isOutside) islands.set(island, [...(islands.get(island) ?? []), index]);
  const groups = islands.size < 2 ? [] : [...islands.values()];
  const count = nodesOf(stage).filter(({ isOutside }) => !isOutside).length;
  return groups.map((indices, side) => {
    const letter = side < 26 ? String.fromCharCode(65 + side) : String(side + 1);
    const members = nodesOf(stage).filter((_, index) => indices.includes(index));
    const isLeaderless = stage.hasConsensus && members.every(({ role }) => role !== "leader");
    const lack = 2 * members.length > count ? ", no leader" : ", no majority";
    const caption = `partition ${letter}: ${members.length} of ${count} nodes${isLeaderless ? lack : ""}`;
    const isLargest = groups.every((other) => other === indices || other.length < indices.length);
    return { letter, indices, caption, isWorking: isLargest && !isLeaderless };
  });
}

function namesText(names: readonly string[]): string {
  return names.length <= 6 ? names.join(" ") : `${names.slice(0, 5).join(" ")} +${names.length - 5}`;
}

/** "4 of 5 nodes up · leader n1 · term 4 · 1 link cut". */
export function describeTopology(stage: StageAssigns): string {
  const nodes = nodesOf(stage).filter(({ isOutside }) => !isOutside);
  const restarts = nodes
    .flatMap((node) => node.processes)
    .reduce((sum, process) => sum + process.restarts, 0);
  const up = nodes.filter((node) => node.status === "up").length;
  const leaders = nodes.filter((node) => node.role === "leader" && node.status !== "down");
  const apart = nodes.find(leadsLogOnly);
  const term = nodes.reduce((highest, node) => Math.max(highest, node.term), 0);
  const processes = nodes.reduce((sum, node) => sum + node.processCount, 0);
  const cut = Object.values(stage.links).filter((link) => link.cut).length;
  return [
    up === nodes.length ? `${counted(up, "node")} up` : `${up} of ${counted(nodes.length, "node")} up`,
    ...(stage.hasConsensus
      ? [leaderWords(leaders.map((node) => node.id)), `term ${formatCount(term)}`]
      : [counted(processes, "process", "processes")]),
    ...(apart === undefined ? [] : [`${apart.id} is the Raft leader`]),
    ...(cut > 0 ? [`${counted(cut, "link")} cut`] : []),
    ...(restarts > 0 ? [counted(restarts, "restart")] : []),
  ].join(" · ");
}

type RoleFacts = Pick<StageNode, "status" | "role" | "leadsLog" | "isOutside">;

/** The word beside a node's name: its role, or its status if it is not running. Without consensus there is no role. */
export function roleWord(node: RoleFacts, hasConsensus: boolean): string {
  if (node.status === "down") return "down";
  if (!hasConsensus) return node.status === "paused" ? "paused" : "";
  if (node.status === "paused") return node.role === "leader" ? "leader, paused" : "paused";
  if (leadsLogOnly(node)) return "Raft leader";
  if (node.isOutside) return "";
  return node.role === "unknown" ? "no role yet" : node.role;
}

/** When a service elects its own leader, the log's leader may be a different node. */
function leadsLogOnly({ status, role, leadsLog }: RoleFacts): boolean {
  return leadsLog && role !== "leader" && status !== "down";
}

/** What a node's box says after its role. */
export function progressWords(
  node: Pick<StageNode, "status" | "term" | "commitIndex" | "processCount" | "isOutside">,
  hasConsensus: boolean,
): string {
  // A node that is down has no current term, but its disk contents survive.
  if (node.status === "down") return "disk retained";
  if (!hasConsensus || node.isOutside) return counted(node.processCount, "process", "processes");
  return `term ${formatCount(node.term)} · commit ${formatCount(node.commitIndex)}`;
}

/**
 * Accessible name of a node. It starts with the visible label, so that voice control works (WCAG 2.5.3), followed by
 * status, load and partition.
 */
export function nodeWords(node: StageNode, island: string | null, hasConsensus: boolean): string {
  const parts = [
    `${node.label ?? node.id} ${roleWord(node, hasConsensus)}`.trimEnd(),
    progressWords(node, hasConsensus),
    STATUS_WORDS[node.status],
  ];
  if (node.status !== "down") {
    if (hasConsensus && !node.isOutside)
      parts.push(
        `log length ${formatCount(node.logLength)}`,
        counted(node.processCount, "process", "processes"),
      );
    parts.push(`${counted(node.mailboxTotal, "message")} waiting`);
  }
  if (island !== null) parts.push(`partition ${island}`);
  return parts.join(", ");
}

/** Accessible name of a process: its label, state and mailbox. */
export function processWords(process: Omit<StageProcess, "supervisor">, node: string): string {
  const parts = [
    `${process.label} ${process.pid}`,
    process.kind,
    process.status,
    `mailbox ${formatCount(process.mailbox)}`,
  ];
  if (process.restarts > 0) parts.push(counted(process.restarts, "restart"));
  parts.push(`on ${node}`);
  return parts.join(", ");
}

/** Accessible name and hover text of a link: whether it is cut, its latency and its loss rate. */
export function linkWords(link: StageLink): string {
  const name = `link ${link.from} – ${link.to}`;
  if (link.cut) return `${name}: cut, all messages dropped`;
  const loss = link.lossPercent > 0 ? `${formatNumber(link.lossPercent, "%")} loss` : "no loss";
  return `${name}: up, ${formatNumber(link.latencyMs, "ms")} one way, ${loss}`;
}

export type Note = readonly [Tone, string];

/** What has happened on a node, if anything. */
export function noteOn(node: StageNode): Note | undefined {
  const { role, term, status, processes, isOldLeader } = node;
  const labelsOf = (test: (process: StageProcess) => boolean): string => {
    const labels = processes.filter(test).map(({ label }) => label);
    return labels.length > 2 ? counted(labels.length, "process", "processes") : labels.join(" and ");
  };
  const suspended = labelsOf((process) => process.status === "suspended");
  const restarted = labelsOf(({ restarts }) => restarts > 0);
  if (suspended !== "") return ["warning", `${suspended} suspended`];
  if (isOldLeader && role === "leader") return ["warning", "old leader, unaware of the new one"];
  if (isOldLeader)
    return ["neutral", restarted === "" ? "old leader" : `old leader: ${restarted} exited and restarted`];
  if (role === "leader" && status === "up" && term > 1)
    return ["accent", `new leader, elected in term ${formatCount(term)}`];
  return restarted === "" ? undefined : ["good", `${restarted} exited and restarted`];
}

/** Empty for an entity that has gone. */
export function tooltipWords(id: string, stage: StageAssigns): string {
  const [node, link, process] = [stage.nodes[id], stage.links[id], findProcess(id, stage)];
  if (link !== undefined) return linkWords(link);
  if (node !== undefined)
    return `${node.label ?? id} ${roleWord(node, stage.hasConsensus)} · ${progressWords(node, stage.hasConsensus)}`;
  if (process === null) return "";
  const restarts = process.restarts > 0 ? ` · ${counted(process.restarts, "restart")}` : "";
  return `${process.label} · ${process.status} · mailbox ${formatCount(process.mailbox)}${restarts}`;
}

/** What the stroke that is being dragged will do. */
export function cutWords(action: Action | undefined): string {
  if (action?.kind === "partition") return `cut off ${namesText(action.group)}`;
  return action?.kind === "cut_links"
    ? `cut ${counted(action.links.length, "link")}`
    : "drag across links to cut them";
}

const STATUS_WORDS: Readonly<Record<NodeStatus, string>> = {
  up: "node up",
  paused: "node paused",
  down: "node down",
};

function leaderWords(leaders: readonly string[]): string {
  if (leaders.length === 0) return "no leader";
  return leaders.length === 1 ? `leader ${leaders[0]}` : `leaders ${leaders.join(" and ")}`;
}
