/**
 * R6: two logs with an entry of equal index and term are equal up to there. Kept as a tree of prefixes: one name
 * (index, term) has one entry, and one prefix before it, in the whole run.
 *
 * Invariant: until the first violation, the prefix known by the name (index, term) is that of every log with such an
 * entry, so a server's prefix is found by the name of its last entry.
 */

import { ensure } from "../../../base/index.ts";
import {
  entryAt,
  firstDifference,
  type LogEntry,
  lastIndexOf,
  type RaftLog,
  termAt,
} from "../../../foundation/consensus/index.ts";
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

type Name = readonly [term: number, index: number];

export const logMatching = raftChecker(
  {
    id: "raft_log_matching",
    title: "Logs that hold an entry of the same index and term are equal up to that entry.",
    source: "Raft paper §5.3, figure 3",
    news: NEWS.log,
  },
  ({ nodes }) => {
    const logs = nodes.map(() => new Cell<RaftLog | undefined>(undefined));
    const prefixes = new AppendMap<Name, Prefix>();
    return {
      memory: [prefixes, ...logs],
      inspect({ node, after }) {
        const last = logs[node.index] as Cell<RaftLog | undefined>;
        const { log } = after.durable;
        if (log === last.value) return undefined;
        const changed = last.value === undefined ? 1 : firstDifference(last.value, log);
        const from = Math.max(changed, log.baseIndex + 1);
        last.value = log;
        let prefix =
          from === 1
            ? undefined
            : ensure(prefixes.get([termAt(log, from - 1) as number, from - 1]), "prefix known");
        for (let index = from; index <= lastIndexOf(log); index++) {
          const entry = entryAt(log, index) as LogEntry;
          const name: Name = [entry.term, index];
          const first = prefixes.get(name);
          if (first !== undefined && (first.before !== prefix || !isEqualEntry(first.entry, entry)))
            return `${node.name} has entry ${index} of term ${entry.term} behind other entries than another server had`;
          prefix = first ?? { before: prefix, entry };
          if (first === undefined) prefixes.set(name, prefix);
        }
        return undefined;
      },
    };
  },
);
