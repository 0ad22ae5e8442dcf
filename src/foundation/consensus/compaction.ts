/**
 * Compaction (Raft paper §7): a server takes a snapshot of what it has applied, by itself, and forgets the entries that
 * the snapshot stands for, all but the newest: followers that are a little behind need no snapshot.
 *
 * Invariants
 * - A snapshot holds committed entries only, and the configuration as it was at its index.
 * - The log begins at or before the snapshot's index, so that snapshot and log together have everything.
 */

import { assert } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { compactTo, termAt } from "./log.ts";
import { configurationAt } from "./quorum.ts";
import { configurationBefore } from "./raft-state.ts";
import type { Turn } from "./turn.ts";

/** Stores `data`, the state after entry `index`, as the snapshot that replaces the entries up to there. */
export function takeSnapshot({ next }: Turn, index: number, data: Term): void {
  const { config, durable, appliedIndex } = next;
  const { log, snapshot } = durable;
  assert(index <= appliedIndex, `a snapshot at ${index} of a server that has applied ${appliedIndex}`);
  if (index <= (snapshot?.index ?? 0)) return;
  const term = termAt(log, index) as number;
  const taken = { index, term, ...configurationAt(log, index, configurationBefore(next)), data };
  next.durable = { ...durable, snapshot: taken, log: compactTo(log, index - config.keptEntries) };
}
