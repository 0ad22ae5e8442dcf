/**
 * Quorum arithmetic. A joint configuration needs a majority of both groups (§6).
 *
 * `shortBy` shrinks a majority by that many members. It is 0 except under the seeded bug `raft_small_quorum`.
 */

import type { Configuration, ConfigurationAt, LogEntry } from "./entry.ts";
import { entryAt, lastIndexOf, type RaftLog } from "./log.ts";

/** Members that make a majority of `count`. */
export function majorityOf(count: number, shortBy = 0): number {
  return Math.max(1, ((count / 2) | 0) + 1 - shortBy);
}

function groupsOf(configuration: Configuration): readonly (readonly number[])[] {
  const { voters, outgoing } = configuration;
  return outgoing.length === 0 ? [voters] : [voters, outgoing];
}

/** True when the servers that satisfy `holds` form a quorum. */
export function isQuorum(configuration: Configuration, holds: (id: number) => boolean, shortBy = 0): boolean {
  for (const group of groupsOf(configuration)) {
    let missing = majorityOf(group.length, shortBy);
    for (let i = 0; i < group.length && missing > 0; i++) if (holds(group[i] as number)) missing--;
    if (missing > 0) return false;
  }
  return true;
}

/** The largest index that a quorum has reached. */
export function quorumIndex(
  configuration: Configuration,
  reached: (id: number) => number,
  shortBy = 0,
): number {
  let index = Number.POSITIVE_INFINITY;
  for (const group of groupsOf(configuration)) {
    index = Math.min(index, reachedBy(majorityOf(group.length, shortBy), group.map(reached)));
  }
  return index;
}

/** The largest of the indexes that `count` of them have reached. Groups are small: comparing all is quicker than sorting. */
function reachedBy(count: number, indexes: readonly number[]): number {
  if (indexes.length === 0) return 0;
  let largest = Number.NEGATIVE_INFINITY;
  for (const index of indexes) {
    if (index <= largest) continue;
    let holders = 0;
    for (const other of indexes) if (other >= index) holders++;
    if (holders >= count) largest = index;
  }
  return largest;
}

export function isVoter(configuration: Configuration, id: number): boolean {
  return configuration.voters.includes(id) || configuration.outgoing.includes(id);
}

/** Everybody a leader replicates to: voters of both groups, then learners, each once, in order of their number. */
export function membersOf(configuration: Configuration): number[] {
  const { voters, outgoing, learners } = configuration;
  return Array.from(new Set([...voters, ...outgoing, ...learners])).sort((a, b) => a - b);
}

/** The newest configuration in the log up to `index`, committed or not (§6); `earlier` where there is none. */
export function configurationAt(log: RaftLog, index: number, earlier: ConfigurationAt): ConfigurationAt {
  for (let at = Math.min(index, lastIndexOf(log)); at > log.baseIndex; at--) {
    const entry = entryAt(log, at) as LogEntry;
    if (entry.kind === "configuration") {
      return { configuration: entry.configuration, configurationIndex: at };
    }
  }
  return earlier;
}
