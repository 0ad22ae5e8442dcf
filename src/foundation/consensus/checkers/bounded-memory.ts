/** R25: a server's memory is bounded by its settings, however long it runs and whichever peers are unreachable. */

import { nodeName } from "#beam/base/index.ts";
import { lastIndexOf } from "../log.ts";
import { CHANGE } from "./change-bits.ts";
import { raftComparison } from "./raft-checker.ts";

export const boundedMemory = raftComparison(
  {
    id: "raft_memory_is_bounded",
    title: "Bounded memory: logs, in-flight appends and uncommitted entries stay within their limits.",
    source: "Raft paper §7, dissertation §10.2",
    changeBits: CHANGE.role | CHANGE.streams | CHANGE.afterCommit,
  },
  ({ node, before, after }) => {
    const { config, durable, role, appliedIndex, commitIndex } = after;
    const { log } = durable;
    // A snapshot is taken only before the next message is handled, so one message's entries may exceed the limit.
    const appliedMax = config.snapshotEntries + config.keptEntries + config.uncommittedEntriesMax;
    const applied = Math.min(appliedIndex, before?.appliedIndex ?? appliedIndex) - log.baseIndex;
    if (applied > appliedMax)
      return `${node.name} keeps ${applied} applied entries in its log; ${appliedMax} are allowed`;
    if (role.kind !== "leader") return undefined;
    const open = lastIndexOf(log) - Math.max(commitIndex, role.startIndex);
    if (open > config.uncommittedEntriesMax)
      return `${node.name} has ${open} uncommitted entries; ${config.uncommittedEntriesMax} are allowed`;
    const full = role.progress.find(({ inFlight }) => inFlight.length > config.inFlightAppendsMax);
    return full === undefined
      ? undefined
      : `${node.name} has ${full.inFlight.length} appends in flight to ${nodeName(full.peer)}`;
  },
);
