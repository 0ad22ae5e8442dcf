/** R7 and R8: what may be declared committed. */

import { pluralize } from "#beam/base/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { entryKey } from "../disk-keys.ts";
import type { LogEntry } from "../entry.ts";
import { termAt } from "../log.ts";
import { isQuorum } from "../quorum.ts";
import { CHANGE } from "./change-bits.ts";
import { raftChecker, raftComparison } from "./raft-checker.ts";

export const commitDurable = raftChecker(
  {
    id: "raft_commit_durable",
    title: "Quorum commit: an entry is committed only once a quorum has it on disk.",
    source: "Raft paper §5.3, §5.4",
    changeBits: CHANGE.decision,
  },
  ({ nodes }) => {
    const committed = new Cell(0);
    return {
      memory: [committed],
      inspect({ node, before, after }) {
        const from = committed.value + 1;
        committed.value = Math.max(committed.value, after.commitIndex);
        if (before === undefined) return undefined;
        for (let index = from; index <= after.commitIndex; index++) {
          const [key, term] = [entryKey(index), termAt(after.durable.log, index)];
          const holds = (id: number) =>
            (nodes[id]?.disk.files.get(key) as LogEntry | undefined)?.term === term &&
            !nodes[id]?.disk.pending.some((write) => write.key === key);
          if (isQuorum(after.configuration, holds)) continue;
          const holders = nodes.filter((_, id) => holds(id));
          return `${node.name} declared entry ${index} committed while only ${pluralize(holders.length, "server has", "servers have")} it on disk`;
        }
        return undefined;
      },
    };
  },
);

export const currentTermCommit = raftComparison(
  {
    id: "raft_current_term_commit",
    title: "Current-term commit: a leader commits by counting replicas only for entries of its own term.",
    source: "Raft paper §5.4.2, figure 8",
    changeBits: CHANGE.decision,
  },
  ({ node, before, after }) => {
    if (before === undefined || after.role.kind !== "leader" || after.commitIndex <= before.commitIndex)
      return undefined;
    const term = termAt(after.durable.log, after.commitIndex);
    if (term === after.durable.term) return undefined;
    return `${node.name}, leader of term ${after.durable.term}, committed entry ${after.commitIndex} of term ${term}`;
  },
);
