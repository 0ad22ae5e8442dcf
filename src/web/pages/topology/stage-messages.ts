/**
 * The stage's text: accessible names, tooltips and the cells of the list view.
 *
 * Each fact is worded once here, so that the picture and the list agree.
 */

import type {
  NodeStatus,
  StageAssigns,
  StageLink,
  StageNode,
  StageProcess,
} from "../../../host/assigns/views.ts";
import { formatCount, formatNumber } from "../../widgets/format.ts";
import { counted } from "../../widgets/words.ts";

/** One sentence fragment for the whole stage: "4 of 5 nodes up · leader n1 · term 4 · 1 link cut". */
export function stageSummary(stage: StageAssigns): string {
  const nodes = stage.order.flatMap((id) => stage.nodes[id] ?? []).filter(({ isOutside }) => !isOutside);
  const up = nodes.filter((node) => node.status === "up").length;
  const leaders = nodes.filter((node) => node.role === "leader" && node.status !== "down");
  const apart = nodes.find(leadsLogOnly);
  const term = nodes.reduce((highest, node) => Math.max(highest, node.term), 0);
  const processes = nodes.reduce((sum, node) => sum + node.processCount, 0);
  const cut = Object.values(stage.links).filter((link) => link.cut).length;
  return [
    up === nodes.length ? `${counted(up, "node")} up` : `${up} of ${nodes.length} nodes up`,
    ...(stage.hasConsensus
      ? [leaderWords(leaders.map((node) => node.id)), `term ${formatCount(term)}`]
      : [counted(processes, "process", "processes")]),
    ...(apart === undefined ? [] : [`${apart.id} is the Raft leader`]),
    ...(cut > 0 ? [`${counted(cut, "link")} cut`] : []),
  ].join(" · ");
}

type RoleFacts = Pick<StageNode, "status" | "role" | "leadsLog" | "isOutside">;

/** The word beside a node's name: its role, or its status if it is not running. Without consensus there is no role. */
export function roleWord(node: RoleFacts, hasConsensus: boolean): string {
  if (node.status === "down") return "down";
  if (!hasConsensus) return node.status === "paused" ? "paused" : "";
  if (node.status === "paused") return node.role === "leader" ? "leader, paused" : "paused";
  if (leadsLogOnly(node)) return "Raft leader";
  if (node.isOutside) return "clients";
  return node.role === "unknown" ? "no role yet" : node.role;
}

/** When a service elects its own leader, the log's leader may be a different node. */
function leadsLogOnly({ status, role, leadsLog }: RoleFacts): boolean {
  return leadsLog && role !== "leader" && status !== "down";
}

/** Second line under a node's name. */
export function progressWords(
  node: Pick<StageNode, "status" | "term" | "commitIndex" | "processCount">,
  hasConsensus: boolean,
): string {
  // A node that is down has no current term, but its disk contents survive.
  if (node.status === "down") return "disk retained";
  if (!hasConsensus) return counted(node.processCount, "process", "processes");
  return `term ${formatCount(node.term)} · commit ${formatCount(node.commitIndex)}`;
}

/**
 * Accessible name of a node. It starts with the visible label, so that voice control works (WCAG 2.5.3), followed by
 * status, load and partition.
 */
export function nodeWords(node: StageNode, island: string | null, hasConsensus: boolean): string {
  const parts = [
    `${node.id} ${roleWord(node, hasConsensus)}`.trimEnd(),
    progressWords(node, hasConsensus),
    STATUS_WORDS[node.status],
  ];
  if (hasConsensus && node.status !== "down") parts.push(`log length ${formatCount(node.logLength)}`);
  if (node.status !== "down") {
    if (hasConsensus) parts.push(counted(node.processCount, "process", "processes"));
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

const STATUS_WORDS: Readonly<Record<NodeStatus, string>> = {
  up: "node up",
  paused: "node paused",
  down: "node down",
};

function leaderWords(leaders: readonly string[]): string {
  if (leaders.length === 0) return "no leader";
  return leaders.length === 1 ? `leader ${leaders[0]}` : `leaders ${leaders.join(" and ")}`;
}
