/**
 * R6: two logs with an entry of equal index and term are equal up to there. Kept as a tree of prefixes: one name
 * (index, term) has one entry, and one prefix before it, in the whole run.
 *
 * Invariant: until the first violation, the prefix known by the name (index, term) is that of every log with such an
 * entry, so a server's prefix is found by the name of its last entry.
 */

import { assert } from "../../../base/index.ts";
import {
  EMPTY_LOG,
  entryAt,
  firstDifference,
  type LogEntry,
  lastIndexOf,
  type RaftLog,
  termAt,
} from "../../../foundation/consensus/index.ts";
import { AppendList } from "../memory/append-list.ts";
import { AppendMap } from "../memory/append-map.ts";
import { Cell } from "../memory/memory.ts";
import { isEqualEntry } from "./equal-entry.ts";
import { NEWS } from "./news.ts";
import { raftChecker } from "./raft-checker.ts";

/** Entries by their names, each with the term of the one before it. Most indexes only ever have an entry of one term. */
class Prefixes {
  /** Of the first entry of each index, from 1. */
  private readonly entries = new AppendList<LogEntry>();
  private readonly termsBefore = new AppendList<number>();
  private readonly others = new AppendMap<
    readonly [term: number, index: number],
    readonly [LogEntry, number]
  >();
  readonly memory = [this.entries, this.termsBefore, this.others];

  /** Learns of an entry; false when its name is known as that of another one, or behind another one. */
  agree(index: number, entry: LogEntry, termBefore: number): boolean {
    const first = this.entries.at(index - 1);
    if (first === undefined) {
      assert(index === this.entries.length + 1, "the prefix of an entry is known");
      this.entries.push(entry);
      this.termsBefore.push(termBefore);
      return true;
    }
    if (first.term === entry.term)
      return this.termsBefore.at(index - 1) === termBefore && isEqualEntry(first, entry);
    const other = this.others.get([entry.term, index]);
    if (other === undefined) this.others.set([entry.term, index], [entry, termBefore]);
    return other === undefined || (other[1] === termBefore && isEqualEntry(other[0], entry));
  }
}

export const logMatching = raftChecker(
  {
    id: "raft_log_matching",
    title: "Logs that hold an entry of the same index and term are equal up to that entry.",
    source: "Raft paper §5.3, figure 3",
    news: NEWS.log,
  },
  ({ nodes }) => {
    const logs = nodes.map(() => new Cell(EMPTY_LOG));
    const prefixes = new Prefixes();
    return {
      memory: [...prefixes.memory, ...logs],
      inspect({ node, after, before, news }) {
        const last = logs[node.index] as Cell<RaftLog>;
        const { log } = after.durable;
        if (log === last.value) return undefined;
        const isAppended = before !== undefined && (news & NEWS.rewrite) === 0;
        const changed = isAppended ? lastIndexOf(before.durable.log) + 1 : firstDifference(last.value, log);
        const from = Math.max(changed, log.baseIndex + 1);
        last.value = log;
        for (let index = from; index <= lastIndexOf(log); index++) {
          const entry = entryAt(log, index) as LogEntry;
          if (prefixes.agree(index, entry, termAt(log, index - 1) as number)) continue;
          return `${node.name} has entry ${index} of term ${entry.term} behind other entries than another server had`;
        }
        return undefined;
      },
    };
  },
);
