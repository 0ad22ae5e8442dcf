/**
 * The links of a process: a set of pids in insertion order. Most processes have one link, to their supervisor, stored as the
 * bare pid; only larger sets allocate. Plain functions instead of a class avoid a wrapper object per process.
 */

import { Rows } from "./rows.ts";
import { Pid } from "./term.ts";

/** Empty, a single pid, or the keys of a `Rows` map that the process owns. */
export type PidSet = Pid | Rows<true> | undefined;

export function hasPid(pids: PidSet, pid: Pid): boolean {
  return pids !== undefined && (pids === pid || (pids instanceof Rows && pids.has(pid)));
}

/** Returns the set with this pid added. The argument may be mutated, so use only the result. */
export function withPid(pids: PidSet, pid: Pid): PidSet {
  if (pids === undefined || pids === pid) return pid;
  if (!(pids instanceof Rows)) return withPid(withPid(new Rows(), pids), pid);
  pids.set(pid, true);
  return pids;
}

/** Returns the set with this pid removed. The argument may be mutated, so use only the result. */
export function withoutPid(pids: PidSet, pid: Pid): PidSet {
  if (pids === pid) return undefined;
  if (pids instanceof Rows && pids.delete(pid) && pids.size === 0) return undefined;
  return pids;
}

export function countPids(pids: PidSet): number {
  if (pids === undefined) return 0;
  return pids instanceof Pid ? 1 : pids.size;
}

/** The pids, oldest first. */
export function listPids(pids: PidSet): Pid[] {
  if (pids === undefined) return [];
  return pids instanceof Pid ? [pids] : (pids.keys() as Pid[]);
}

export function copyPids(pids: PidSet): PidSet {
  return pids instanceof Rows ? pids.copy() : pids;
}
