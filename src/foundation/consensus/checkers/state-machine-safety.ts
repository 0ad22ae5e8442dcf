/** R10: for each index, one entry is applied anywhere, ever. */

import type { LogEntry } from "../entry.ts";
import { entryAt } from "../log.ts";
import { CHANGE } from "./change-bits.ts";
import { CompactionHorizon } from "./compaction-horizon.ts";
import { isEqualEntry } from "./equal-entry.ts";
import { IndexWindow } from "./index-window.ts";
import { raftChecker } from "./raft-checker.ts";

export const stateMachineSafety = raftChecker(
  {
    id: "raft_state_machine_safety",
    title: "State Machine Safety: no two servers apply different entries at the same index.",
    source: "Raft paper §5.4.3, figure 3",
    changeBits: CHANGE.commit,
  },
  ({ nodes }) => {
    /** By index; undefined where it was applied before the checker began. */
    const applied = new IndexWindow<LogEntry | undefined>();
    const horizon = new CompactionHorizon(nodes.length, [applied]);
    return {
      memory: [applied, horizon],
      inspect({ node, before, after }) {
        const { log, snapshot } = after.durable;
        horizon.observe(node.index, after.durable);
        const isInstalled = before !== undefined && log.baseIndex > before.appliedIndex;
        const from = before === undefined || isInstalled ? (snapshot?.index ?? 0) : before.appliedIndex;
        for (let index = from + 1; index <= after.appliedIndex; index++) {
          const entry = entryAt(log, index);
          if (entry === undefined) return `${node.name} applied entry ${index}, which is not in its log`;
          while (applied.length <= index) applied.push(applied.length === index ? entry : undefined);
          const first = applied.at(index) ?? entry;
          if (!isEqualEntry(first, entry)) {
            return `${node.name} applied entry ${index} of term ${entry.term}, another server one of term ${first.term}`;
          }
        }
        return undefined;
      },
    };
  },
);
