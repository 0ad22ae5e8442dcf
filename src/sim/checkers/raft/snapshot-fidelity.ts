/**
 * R13: a snapshot is the state that its entries lead to. Whenever a server takes one, the entries since its snapshot
 * before are applied again to that; what is installed must be what the leader has taken at that index.
 */

import { createLanes } from "../../../base/index.ts";
import {
  applyEntry,
  type ConsensusState,
  entryAt,
  initialReplicated,
  machineOf,
  type RaftState,
  type Replicated,
  type Snapshot,
} from "../../../foundation/consensus/index.ts";
import { mixTerm, type Node, type Term } from "../../../kernel/index.ts";
import { sameTerm } from "../../../otp/index.ts";
import { AppendMap } from "../memory/append-map.ts";
import { Cell } from "../memory/memory.ts";
import { NEWS } from "./news.ts";
import { raftChecker } from "./raft-checker.ts";

export const snapshotFidelity = raftChecker(
  {
    id: "raft_snapshot_fidelity",
    title: "A snapshot holds exactly what applying its entries from the start gives.",
    source: "Raft paper §7",
    news: NEWS.snapshot,
  },
  () => {
    /** By index. */
    const digests = new AppendMap<number, string>();
    /** Found right. Servers take theirs at the same index, and to compare is quicker than to digest. */
    const newest = new Cell<Snapshot | undefined>(undefined);
    return {
      memory: [digests, newest],
      inspect({ node, before, after, server }) {
        const { snapshot } = after.durable;
        if (snapshot === null || before === undefined || snapshot === before.durable.snapshot)
          return undefined;
        const { index, data } = snapshot;
        if (newest.value?.index === index && sameTerm(newest.value.data, data)) return undefined;
        const digest = digestOf(data);
        const known = digests.get(index) ?? digestOf(replay(node, server, before, snapshot));
        if (known !== digest)
          return `${node.name} has a snapshot at ${index} that its entries do not lead to`;
        digests.set(index, digest);
        newest.value = snapshot;
        return undefined;
      },
    };
  },
);

function replay(node: Node, { machine }: ConsensusState, before: RaftState, { index }: Snapshot): Term {
  const code = machineOf(node, machine);
  const { log, snapshot } = before.durable;
  let replicated = (snapshot?.data as Replicated | undefined) ?? initialReplicated(code);
  while (replicated.index < index) {
    const entry = entryAt(log, replicated.index + 1);
    if (entry === undefined) return undefined;
    const isSessionless = before.config.defects.includes("raft_double_apply_on_retry");
    replicated = applyEntry(code, replicated, entry, isSessionless).replicated;
  }
  return replicated;
}

function digestOf(data: Term): string {
  const lanes = createLanes();
  mixTerm(lanes, data);
  return `${lanes[0]}/${lanes[1]}`;
}
