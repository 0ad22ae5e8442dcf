/**
 * Support for checkers of supervision trees. They run after processes have spawned or exited, once the node is quiescent: no
 * arrivals, no ready process and no supervisor mid-turn. The tree is read once for all of them.
 */

import type { Node, Pid, Process } from "../../../kernel/index.ts";
import { isSupervisor, type SupervisorView } from "../../../otp/index.ts";
import { readSupervision, readTree, type Supervision, supervisorsOf } from "../../read-tree.ts";
import { ANOTHER, censusReaders, NOT_YET } from "../census-reader.ts";
import type { Checker } from "../checker.ts";
import { type Finding, findings, slotsOf } from "../findings.ts";
import { watch } from "../watch.ts";

export interface TreeRule {
  readonly id: string;
  readonly title: string;
  readonly source: string;
  /** Whether the invariant applies to this supervisor. The checker is "not applicable" until it applies to one. */
  readonly appliesTo: (supervisor: SupervisorView) => boolean;
  /** Describes a violation, as text to follow the supervisor's path; undefined if none. The quick first pass omits `pid`. */
  readonly problem: (supervisor: SupervisorView, node: Node, pid?: Pid) => string | undefined;
}

/** Reads a node's supervision trees once it is quiescent after its set of processes has changed. */
export const settledTrees = censusReaders<Supervision>({ after: "rest", hasBirths: true }, () => {
  const readingOf = findings(findTree);
  const known: (readonly Process[])[] = [];
  return (node) => {
    // In the middle of a restart there is no need to look for supervisors.
    if (known[node.index]?.some((one) => isOccupied(one) && node.find(one.pid) === one)) return NOT_YET;
    const reading = readingOf(node);
    known[node.index] = reading.supervisors;
    for (const supervisor of reading.supervisors) if (isOccupied(supervisor)) return NOT_YET;
    return node.up ? reading.tree : undefined;
  };
});

export function treeChecker({ id, title, source, appliesTo, problem }: TreeRule): Checker {
  return {
    id,
    title,
    source,
    create(world) {
      const trees = settledTrees(world);
      return watch({
        memory: [trees],
        subscriptions: [{ detector: trees, changeBits: ANOTHER }],
        comparer: trees,
        appliesTo: () => trees.change?.views.some(appliesTo) === true,
        look: (node) =>
          trees.change?.views.some((view) => problem(view, node)) ? firstIn(node, problem) : undefined,
      });
    },
  };
}

function firstIn(node: Node, problem: TreeRule["problem"]): string | undefined {
  for (const { path, supervisor, process } of readTree(node).rows) {
    const text = supervisor && problem(supervisor, node, process?.pid);
    if (text !== undefined) return path + text;
  }
  return undefined;
}

/** Cached, because most spawns and exits are of unsupervised processes. No tree is read while a supervisor is busy. */
function findTree(
  node: Node,
): Finding<{ readonly supervisors: readonly Process[]; readonly tree: Supervision | undefined }> {
  const supervisors = supervisorsOf(node);
  const states = supervisors.map(({ state }) => state);
  const tree = supervisors.some(isOccupied) ? undefined : readSupervision(node, supervisors);
  return {
    value: { supervisors, tree },
    slots: tree?.slots ?? slotsOf(supervisors.map(({ pid }) => pid)),
    isChangedBy: isSupervisor,
    holds: () =>
      tree === undefined
        ? supervisors.some(isOccupied)
        : supervisors.every(({ state }, i) => state === states[i]),
  };
}

function isOccupied({ busy, suspensions, isHandling }: Process): boolean {
  return busy || suspensions > 0 || isHandling;
}
