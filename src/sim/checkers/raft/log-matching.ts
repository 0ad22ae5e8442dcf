/**
 * R6: two logs with an entry of equal index and term are equal up to there. Kept as a tree of prefixes: one name
 * (index, term) has one entry, and one prefix before it, in the whole run.
 *
 * Invariant: until the first violation, the prefix known by the name (index, term) is that of every log with such an
 * entry, so a server's prefix is found by the name of its last entry.
 */

import { ensure } from "../../../base/index.ts";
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

/** A log up to an entry; undefined stands for the empty one. */
interface Prefix {
  readonly before: Prefix | undefined;
  readonly entry: LogEntry;
}

/** Prefixes by their names. Most indexes only ever have an entry of one term. */
class Prefixes {
  /** The first one of each index, from 1. */
  private readonly first = new AppendList<Prefix>();
  private readonly others = new AppendMap<readonly [term: number, index: number], Prefix>();
  readonly memory = [this.first, this.others];

  get(index: number, term: number): Prefix | undefined {
    const first = this.first.at(index - 1);
    return first === undefined || first.entry.term === term ? first : this.others.get([term, index]);
  }

  /** The one before it is known. */
  add(index: number, prefix: Prefix): void {
    if (index > this.first.length) this.first.push(prefix);
    else this.others.set([prefix.entry.term, index], prefix);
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
        let prefix =
          from === 1
            ? undefined
            : ensure(prefixes.get(from - 1, termAt(log, from - 1) as number), "prefix known");
        for (let index = from; index <= lastIndexOf(log); index++) {
          const entry = entryAt(log, index) as LogEntry;
          const first = prefixes.get(index, entry.term);
          if (first !== undefined && (first.before !== prefix || !isEqualEntry(first.entry, entry)))
            return `${node.name} has entry ${index} of term ${entry.term} behind other entries than another server had`;
          prefix = first ?? { before: prefix, entry };
          if (first === undefined) prefixes.add(index, prefix);
        }
        return undefined;
      },
    };
  },
);
