/**
 * R6: two logs with an entry of equal index and term are equal up to that entry. The checker keeps a tree of prefixes: in the
 * whole run, each (index, term) has one entry and one prefix before it.
 *
 * Invariant: until the first violation, the prefix stored for (index, term) is that of every log with such an entry, so a
 * server's last entry identifies its prefix.
 */

import { assert } from "#beam/base/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import type { LogEntry } from "../entry.ts";
import { EMPTY_LOG, entryAt, firstDifference, lastIndexOf, type RaftLog, termAt } from "../log.ts";
import { CHANGE } from "./change-bits.ts";
import { CompactionHorizon } from "./compaction-horizon.ts";
import { isEqualEntry } from "./equal-entry.ts";
import { IndexWindow } from "./index-window.ts";
import { raftChecker } from "./raft-checker.ts";

/** Entries by (index, term), each with its predecessor's term. Most indexes only ever have an entry of one term. */
class Prefixes {
  /** The first entry seen at each index, and its predecessor's term. */
  private readonly entries = new IndexWindow<LogEntry>(1);
  private readonly termsBefore = new IndexWindow<number>(1);
  private readonly others = new Cell<ReadonlyMap<string, readonly [LogEntry, number]>>(new Map());
  readonly memory = [this.entries, this.termsBefore, this.others];

  /** Records an entry. Returns false if its (index, term) is already known with a different entry or predecessor. */
  agree(index: number, entry: LogEntry, termBefore: number): boolean {
    if (index < this.entries.start) return true;
    const first = this.entries.at(index);
    if (first === undefined) {
      assert(index === this.entries.length, "the prefix of an entry is known");
      this.entries.push(entry);
      this.termsBefore.push(termBefore);
      return true;
    }
    if (first.term === entry.term)
      return this.termsBefore.at(index) === termBefore && isEqualEntry(first, entry);
    const name = `${entry.term}/${index}`;
    const other = this.others.value.get(name);
    if (other === undefined) this.others.value = new Map(this.others.value).set(name, [entry, termBefore]);
    return other === undefined || (other[1] === termBefore && isEqualEntry(other[0], entry));
  }

  forgetBefore(index: number): void {
    this.entries.forgetBefore(index);
    this.termsBefore.forgetBefore(index);
    this.others.value = new Map(Array.from(this.others.value).filter(([, [entry]]) => entry.index >= index));
  }
}

export const logMatching = raftChecker(
  {
    id: "raft_log_matching",
    title:
      "Log Matching: logs that contain an entry with the same index and term are identical up to that entry.",
    source: "Raft paper §5.3, figure 3",
    changeBits: CHANGE.log,
  },
  ({ nodes }) => {
    const logs = nodes.map(() => new Cell(EMPTY_LOG));
    const prefixes = new Prefixes();
    const horizon = new CompactionHorizon(nodes.length, [prefixes]);
    return {
      memory: [...prefixes.memory, horizon, ...logs],
      inspect({ node, after, before, changeBits }) {
        const last = logs[node.index] as Cell<RaftLog>;
        const { log } = after.durable;
        if (log === last.value) return undefined;
        horizon.observe(node.index, after.durable);
        const isAppended = before !== undefined && (changeBits & CHANGE.rewrite) === 0;
        const changed = isAppended ? lastIndexOf(before.durable.log) + 1 : firstDifference(last.value, log);
        const from = Math.max(changed, log.baseIndex + 1);
        last.value = log;
        for (let index = from; index <= lastIndexOf(log); index++) {
          const entry = entryAt(log, index) as LogEntry;
          if (prefixes.agree(index, entry, termAt(log, index - 1) as number)) continue;
          return `${node.name} has entry ${index} of term ${entry.term} after a different log prefix than another server`;
        }
        return undefined;
      },
    };
  },
);
