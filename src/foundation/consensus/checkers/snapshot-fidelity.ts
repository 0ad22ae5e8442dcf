/**
 * R13: a snapshot equals the state that its entries produce. When a server takes one, the checker replays the entries on its
 * previous snapshot and compares. An installed snapshot must be the one that the leader took at that index.
 */

import { createMarkSet } from "#beam/base/index.ts";
import type { Node, Term } from "#beam/kernel/index.ts";
import { sameTerm } from "#beam/otp/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import type { Snapshot } from "../entry.ts";
import { entryAt } from "../log.ts";
import type { RaftState } from "../raft-state.ts";
import { applyEntry, initialReplicated, type Replicated } from "../replicated.ts";
import { type ConsensusState, machineOf } from "../server-state.ts";
import { CHANGE } from "./change-bits.ts";
import { hasSameDigest } from "./equal-entry.ts";
import { raftChecker } from "./raft-checker.ts";

/** Snapshots that were verified when taken, or that a server started with. They may be installed at any later time, in any branch. */
const taken = createMarkSet<Snapshot>("verified snapshots");

export const snapshotFidelity = raftChecker(
  {
    id: "raft_snapshot_fidelity",
    title: "Snapshot correctness: a snapshot equals the result of applying its entries from the start.",
    source: "Raft paper §7",
    appliesTo: ({ before, after }) => before !== undefined && after.durable.snapshot !== null,
    changeBits: CHANGE.snapshot,
  },
  () => {
    /** The two newest verified snapshots. Servers snapshot at the same indexes, and comparing is faster than replaying. */
    const right = new Cell<readonly Snapshot[]>([]);
    const rightAt = (index: number | undefined): Term => right.value.find((one) => one.index === index)?.data;
    return {
      memory: [right],
      inspect({ node, before, after, server }) {
        const { snapshot } = after.durable;
        if (snapshot !== null && before === undefined) taken.add(snapshot);
        if (snapshot === null || before === undefined) return undefined;
        const { index, data } = snapshot;
        const last = before.durable.snapshot;
        const known = rightAt(index);
        if (snapshot === last || (known === undefined && taken.has(snapshot))) return undefined;
        const wanted = known ?? replay(node, server, before, snapshot);
        const wantedLast = known === undefined ? undefined : rightAt(last?.index);
        // Comparing digests makes NaN equal to itself.
        if (!isUnchanged(data, wanted, last?.data, wantedLast) && !hasSameDigest(data, wanted))
          return `${node.name} has a snapshot at ${index} that does not match its entries`;
        taken.add(snapshot);
        if (index > (right.value[0]?.index ?? 0)) right.value = [snapshot, ...right.value.slice(0, 1)];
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
    replicated = applyEntry(code, replicated, entry, (name) => node.defects.has(name)).replicated;
  }
  return replicated;
}

// Incremental equality of two large terms: parts that neither has replaced since the last comparison are skipped.

type Parts = { readonly [key: string]: Term };

/** `sameTerm(a, b)`, given that `wasA` equals `wasB`; undefined stands for "not known" there. */
export function isUnchanged(a: Term, b: Term, wasA: Term, wasB: Term): boolean {
  if (a === b) return true;
  if (!wasA || !wasB) return sameTerm(a, b);
  if (a === wasA && b === wasB) return true;
  if (Array.isArray(a) && Array.isArray(b) && Array.isArray(wasA) && Array.isArray(wasB)) {
    for (let i = 0; i < a.length; i++)
      if ((a[i] !== wasA[i] || b[i] !== wasB[i]) && !isUnchanged(a[i], b[i], wasA[i], wasB[i])) return false;
    return a.length === b.length;
  }
  if (!isRecord(a) || !isRecord(b)) return sameTerm(a, b);
  const keys = Object.keys(a);
  const isSameAt = (key: string) =>
    Object.hasOwn(b, key) && isUnchanged(a[key], b[key], (wasA as Parts)[key], (wasB as Parts)[key]);
  return keys.length === Object.keys(b).length && keys.every(isSameAt);
}

function isRecord(term: Term): term is Parts {
  return term?.constructor === Object;
}
