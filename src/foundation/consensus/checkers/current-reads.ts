/**
 * R18 and R19: a read that bypasses the log reflects everything committed before it was requested.
 *
 * Lease reads rely on clocks. While drift exceeds the allowed bound, and for one election timeout after, a stale read is not a
 * violation.
 */

import type { Node } from "#beam/kernel/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { RaftConfig } from "../raft-config.ts";
import type { ReadBy } from "../reading.ts";
import type { ConsensusState } from "../server-state.ts";
import { CHANGE } from "./change-bits.ts";
import { raftChecker } from "./raft-checker.ts";

/** A pending read, and the commit index when it was requested. */
interface Asked {
  readonly id: number;
  readonly committed: number;
}

const NONE: readonly Asked[] = [];

function hasClockBeyondBound(nodes: readonly Node[], { clockDriftMaxPpm }: RaftConfig): boolean {
  for (const { clock, up } of nodes)
    if (clock !== undefined && up && Math.abs(clock.driftPpm) > clockDriftMaxPpm) return true;
  return false;
}

function currentReads(
  by: ReadBy,
  about: { readonly id: string; readonly title: string; readonly source: string },
) {
  const open: Parameters<typeof raftChecker>[1] = ({ nodes }) => {
    const committed = new Cell(0);
    const asked = new SmallMap<number, readonly Asked[]>();
    const wildUntilUs = new Cell(0);
    return {
      memory: [committed, asked, wildUntilUs],
      countsItself: true,
      inspect({ node, changeBits, serverBefore: before, server: after }, compared) {
        if (after.served !== before?.served) compared();
        if (
          by === "lease" &&
          (changeBits & CHANGE.clocks) !== 0 &&
          hasClockBeyondBound(nodes, after.raft.config)
        )
          wildUntilUs.value = node.nowUs + after.raft.config.electionTimeoutMaxUs;
        if (before !== undefined && before.reads === after.reads && before.served === after.served) {
          committed.value = Math.max(committed.value, after.raft.commitIndex);
          return undefined;
        }
        const known = before === undefined ? NONE : (asked.get(node.index) ?? NONE);
        const floorOf = (id: number): number =>
          known.find((read) => read.id === id)?.committed ?? committed.value;
        const stale =
          before === undefined || after.served === before.served ? undefined : staleRead(after, floorOf);
        if (after.reads !== before?.reads)
          asked.set(
            node.index,
            after.reads.map(({ id }) => ({ id, committed: floorOf(id) })),
          );
        committed.value = Math.max(committed.value, after.raft.commitIndex);
        if (stale === undefined || (by === "lease" && node.nowUs < wildUntilUs.value)) return undefined;
        return `${node.name} served a read at entry ${stale.index}; ${stale.floor} was committed when the read was requested`;
      },
    };
  };
  // The clocks can become unreliable at any time.
  return raftChecker(
    {
      ...about,
      appliesTo: ({ server }) => server.served.some((read) => read.by === by),
      changeBits: CHANGE.reads | CHANGE.decision | (by === "lease" ? CHANGE.clocks : 0),
    },
    open,
  );

  function staleRead(
    { served }: ConsensusState,
    floorOf: (id: number) => number,
  ): { readonly index: number; readonly floor: number } | undefined {
    const read = served.find((one) => one.by === by && one.index < floorOf(one.id));
    return read === undefined ? undefined : { index: read.index, floor: floorOf(read.id) };
  }
}

export const indexReadsAreCurrent = currentReads("read_index", {
  id: "raft_index_reads_are_current",
  title: "Linearizable reads (ReadIndex): a read sees every entry committed before it was requested.",
  source: "Raft dissertation §6.4",
});

export const leaseReadsAreCurrent = currentReads("lease", {
  id: "raft_lease_reads_are_current",
  title:
    "Linearizable reads (lease): a read sees every entry committed before it was requested, given bounded clock drift.",
  source: "Raft dissertation §6.4.1",
});
