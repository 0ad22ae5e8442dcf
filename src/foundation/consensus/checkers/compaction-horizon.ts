/**
 * Tells a checker's records which log indexes no server can hold or apply again, so that they can be forgotten.
 *
 * A server whose newest snapshot is damaged restarts from the one before it, so the horizon stays behind that one too.
 * A server that is down or has been removed holds the horizon where it is until it catches up.
 */

import type { Memory } from "#beam/world/checkers/memory/memory.ts";
import type { Durable } from "../raft-state.ts";

interface Forgetting {
  forgetBefore(index: number): void;
}

interface Compacted {
  readonly snapshotIndex: number;
  /** The oldest index that this server can come back to. */
  readonly oldestIndex: number;
}

/** By node; undefined for one that has never run a server. */
type Servers = readonly (Compacted | undefined)[];

export class CompactionHorizon implements Memory {
  private servers: Servers;
  private readonly records: readonly Forgetting[];

  constructor(nodeCount: number, records: readonly Forgetting[]) {
    this.servers = new Array<undefined>(nodeCount).fill(undefined);
    this.records = records;
  }

  observe(node: number, { snapshot, log }: Durable): void {
    const known = this.servers[node];
    const snapshotIndex = snapshot?.index ?? 0;
    if (snapshotIndex === known?.snapshotIndex) return;
    const oldestIndex = Math.min(log.baseIndex, known?.snapshotIndex ?? 0);
    this.servers = this.servers.with(node, { snapshotIndex, oldestIndex });
    const horizon = Math.min(...this.servers.flatMap((server) => server?.oldestIndex ?? []));
    for (const record of this.records) record.forgetBefore(horizon);
  }

  capture(): Servers {
    return this.servers;
  }

  restore(servers: Servers): void {
    this.servers = servers;
  }
}
