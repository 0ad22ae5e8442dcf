/** What the Supervisors page draws beside the trees: unsupervised processes, backlogs, and one process's links and monitors. */

import { backlogOf, partitionOf } from "#analysis/application/process-contents.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { isConsoleProcess, type Node, Pid, type Process } from "#beam/kernel/index.ts";
import { isRuntimeProcess, processName } from "#beam/world/process-name.ts";
import type { Tree } from "#beam/world/read-tree.ts";
import type { World } from "#beam/world/world.ts";
import type {
  ProgramFacts,
  Relation,
  SupervisionAssigns,
  SupervisionRow,
} from "#worker/assigns/supervision.ts";
import { kindOf } from "#worker/views/process-facts.ts";
import { rowsByPid } from "./supervision-crash.ts";

/** Dynamic children of one supervisor, or unsupervised processes of one node, that are listed. The rest are counted. */
export const LISTED_MAX = 200;
const SHORT_TASK_US = 2 * SECOND_US;
const RELATIONS_MAX = 40;

/** Whether a process is listed after `count` of its siblings. */
export type IsListed = (process: Process | undefined, count: number) => boolean;

/** Beyond the first ones, those with a backlog, those started since `newUs` and the `wanted` ones are listed. */
export function listing(nowUs: number, wanted: ReadonlySet<Pid | undefined>, newUs: number): IsListed {
  return (process, count) =>
    count < LISTED_MAX ||
    (process !== undefined &&
      (wanted.has(process.pid) ||
        (count < 2 * LISTED_MAX &&
          (process.spawnedAtUs >= newUs || process.suspensions > 0 || backlogOf(process, nowUs) > 0))));
}

interface NodeTrees {
  readonly node: Node;
  readonly tree: Tree;
  readonly nodeRow: SupervisionRow;
  readonly factsOf: (process: Process) => ProgramFacts | undefined;
}

/** The processes outside the node's trees, as children of `nodeRow`, and the number that are not listed. */
export function looseRows(
  { node, tree, nodeRow, factsOf }: NodeTrees,
  nowUs: number,
  isListed: IsListed,
): { readonly rows: readonly SupervisionRow[]; readonly unlisted: number } {
  const listed: Process[] = [];
  let unlisted = 0;
  for (const process of node.slots) {
    if (process === undefined || tree.slots[process.pid.slot] === true) continue;
    if (isListed(process, listed.length)) listed.push(process);
    else unlisted++;
  }
  const rows = listed
    .filter((process) => !isStartingChild(node, tree, process))
    .sort((a, b) => a.pid.serial - b.pid.serial)
    .map(
      (process): SupervisionRow => ({
        ...nodeRow,
        ...{
          id: `${node.name}/${process.pid}`,
          parent: node.name,
          depth: 1,
          restarts: 0,
          lives: 1,
          childCount: 0,
        },
        kind: kindOf(process),
        label: processName(process),
        pid: process.pid.toString(),
        state: process.suspensions > 0 ? "suspended" : "running",
        backlog: backlogOf(process, nowUs),
        ...factsOf(process),
        isIncidental:
          isRuntimeProcess(process) || (isShortTask(tree, process, nowUs) && !isConsoleProcess(process.pid)),
      }),
    );
  return { rows, unlisted };
}

function isShortTask(tree: Tree, process: Process, nowUs: number): boolean {
  const { parent, loop, spawnedAtUs, firstWatcher } = process;
  if (parent === undefined || loop !== undefined || nowUs - spawnedAtUs >= SHORT_TASK_US) return false;
  return tree.slots[parent.slot] === true && (process.isLinkedTo(parent) || firstWatcher?.owner === parent);
}

/** A supervisor lists its new children only when it has started all of them. */
function isStartingChild(node: Node, tree: Tree, { parent }: Process): boolean {
  const above = parent && node.find(parent);
  return above?.isHandling === true && tree.slots[above.pid.slot] === true && kindOf(above) === "supervisor";
}

/** The links that the tree does not show already, and the monitors other than those of calls in progress. */
export function relationsOf(
  world: World,
  process: Process,
  row: SupervisionRow,
  rows: SupervisionAssigns["rows"],
): Relation[] {
  const living = rowsByPid(rows);
  const isChild = (pid: Pid): boolean =>
    row.kind === "supervisor" && world.nodes[pid.node]?.find(pid)?.parent === process.pid;
  const partition = partitionOf(world.nodes[process.pid.node] as Node, process);
  const holders = partition?.linkedPids().filter((pid) => pid !== process.pid) ?? [];
  const links = [...process.linkedPids(), ...holders].filter(
    (pid) => !isChild(pid) && pid.toString() !== rows[row.parent ?? ""]?.pid,
  );
  const monitored = process.owned().flatMap(({ target, alias }) => {
    if (target === undefined || alias !== undefined) return [];
    if (target instanceof Pid) return target;
    const { node, name } = typeof target === "string" ? { node: process.pid.node, name: target } : target;
    return world.nodes[node]?.names.get(name) ?? [];
  });
  const watchers = process.watchers().flatMap(({ owner, alias }) => (alias === undefined ? owner : []));
  const describe = (kind: Relation["kind"], pids: readonly Pid[]): Relation[] =>
    [...new Set(pids)].slice(0, RELATIONS_MAX).map((pid) => {
      const other = rows[living.get(pid.toString()) ?? ""];
      const place = pid.node === process.pid.node ? "" : ` on ${nodeName(pid.node)}`;
      return { kind, row: other?.id ?? null, label: other ? `${other.label}${place}` : pid.toString() };
    });
  return [
    ...describe("link", links),
    ...describe("monitors", monitored),
    ...describe("monitored_by", watchers),
  ];
}
