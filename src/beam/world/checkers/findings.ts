/**
 * Caches the result of a whole-node scan until the node's dirty-process buffer names a process that could change it.
 *
 * Invariant: this is a pure cache, not checker memory, so it is not captured. Restoring a node marks all its processes
 * dirty, which invalidates the cache.
 */

import type { Node, Pid, Process } from "../../kernel/index.ts";

export interface Finding<T> {
  readonly value: T;
  /** True at the slots of the processes that the result depends on. */
  readonly slots: readonly boolean[];
  /** Whether another process, which has since entered a loop or registered a name, would change the result. */
  readonly isChangedBy: (process: Process) => boolean;
  /** Whether the result's other inputs are unchanged. */
  readonly holds: () => boolean;
}

/** Memoises `find` per node. */
export function findings<T>(find: (node: Node) => Finding<T>): (node: Node) => T {
  const kept: { readonly node: Node; readonly finding: Finding<T>; since: number }[] = [];
  return (node) => {
    const { dirtyProcesses, index } = node;
    let last = kept[index];
    if (last?.node !== node || isOutdated(last.finding, node, last.since) || !last.finding.holds()) {
      last = { node, finding: find(node), since: 0 };
      kept[index] = last;
    }
    last.since = dirtyProcesses.count;
    return last.finding.value;
  };
}

export function slotsOf(pids: Iterable<Pid>): readonly boolean[] {
  const slots: boolean[] = [];
  for (const { slot } of pids) slots[slot] = true;
  return slots;
}

function isOutdated({ slots, isChangedBy }: Finding<unknown>, node: Node, since: number): boolean {
  for (let note = since; note < node.dirtyProcesses.count; note++) {
    const slot = node.dirtyProcesses.slotAt(note);
    if (slot < 0 || slots[slot] === true) return true;
    const process = node.slots[slot];
    if (process !== undefined && (process.loop ?? process.name) !== undefined && isChangedBy(process))
      return true;
  }
  return false;
}
