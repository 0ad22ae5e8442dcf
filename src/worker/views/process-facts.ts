/**
 * The facts that every page shows about a process, and the only host code that iterates over a node's processes. A node may have
 * a million, so per-frame reads must not allocate per process.
 */

import type { Node, Process } from "#beam/kernel/index.ts";
import { isSupervisor, serverModuleOf, serverStateOf } from "#beam/otp/index.ts";
import { processName } from "#beam/world/process-name.ts";
import { readTree, type TreeRow } from "#beam/world/read-tree.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import type { ProcessStatus } from "../assigns/views.ts";
import { createNodeReading } from "./moment.ts";

export function statusOf(process: Process): ProcessStatus {
  if (process.suspensions > 0) return "suspended";
  if (process.busy) return "running";
  if (process.queued) return "ready";
  return process.frame === undefined ? "waiting" : "blocked";
}

/** The callback module of the processes that are drawn as agents. */
const AGENT_MODULE = "learner";

export function kindOf(process: Process): ProcessFacts["kind"] {
  if (serverModuleOf(process) === AGENT_MODULE) return "agent";
  return isSupervisor(process) ? "supervisor" : "worker";
}

/** An agent is a temporary child that the distributed supervisor starts again, so its own checkpoint has the count. */
export function restartsOf({ process, child }: Pick<TreeRow, "process" | "child">): number {
  const state = process && kindOf(process) === "agent" ? serverStateOf(process)?.state : undefined;
  return (state as Partial<AgentState> | undefined)?.learnt?.restarts ?? child?.restarts ?? 0;
}

export interface ProcessFacts {
  readonly process: Process;
  readonly label: string;
  readonly kind: "supervisor" | "worker" | "agent";
  readonly restarts: number;
  /** The process that supervises it; undefined for the root and for what nobody supervises. */
  readonly supervisor: Process | undefined;
}

export type FactsInTree = ReadonlyMap<Process, ProcessFacts>;

/** Facts of a node's supervised processes, from the root down. */
export const factsInTree: (node: Node) => FactsInTree = createNodeReading(readFactsInTree);

/** Total length of a node's mailboxes. */
export const mailboxTotalOf: (node: Node) => number = createNodeReading((node) => {
  let total = 0;
  for (const process of node.slots) if (process !== undefined) total += process.mailboxLength;
  return total;
});

function readFactsInTree(node: Node): FactsInTree {
  const facts = new Map<Process, ProcessFacts>();
  const paths = new Map<string, Process>();
  for (const row of readTree(node).rows) {
    if (row.process === undefined) continue;
    paths.set(row.path, row.process);
    const supervisor = row.parentPath === undefined ? undefined : paths.get(row.parentPath);
    facts.set(row.process, factsOfRow(row, supervisor));
  }
  return facts;
}

function factsOfRow(row: TreeRow, supervisor: Process | undefined): ProcessFacts {
  const process = row.process as Process;
  const { child } = row;
  return {
    process,
    label: processName(process, child?.id),
    kind: kindOf(process),
    restarts: restartsOf(row),
    supervisor,
  };
}

/** Facts of one process. */
export function factsOf(node: Node, process: Process): ProcessFacts {
  const inTree = factsInTree(node).get(process);
  if (inTree !== undefined) return inTree;
  const label = processName(process);
  return { process, label, kind: kindOf(process), restarts: 0, supervisor: undefined };
}

/**
 * Facts of the first `max` processes of a node: the supervision tree from the root down, then the others. A restarted
 * child keeps its predecessor's position, so that it does not move on screen.
 */
export function processFacts(node: Node, max = Number.POSITIVE_INFINITY): ProcessFacts[] {
  const inTree = factsInTree(node);
  const found: ProcessFacts[] = [];
  for (const facts of inTree.values()) {
    if (found.length >= max) return found;
    if (facts.process.alive) found.push(facts);
  }
  for (const process of node.slots) {
    if (found.length >= max) break;
    if (process !== undefined && !inTree.has(process)) found.push(factsOf(node, process));
  }
  return found;
}
