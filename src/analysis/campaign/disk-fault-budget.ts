/**
 * The disk-fault budget of a campaign: which disks may be damaged now. Raft tolerates data loss only on a minority of servers at
 * a time, so exceeding that proves nothing.
 *
 * A damaged server counts against the budget until it has recovered everything committed at the time of the damage.
 */

import type { Node, StorageFate } from "#beam/kernel/index.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { readServer } from "#foundation/consensus/index.ts";

/** The outcomes of a crash that lose no synced data. */
const HARMLESS: readonly StorageFate[] = ["lost_unsynced", "kept"];
/**
 * Outcomes that damage one record, which servers detect and repair. A wiped disk is never injected: a server that has
 * forgotten its vote must not come back under its old identity.
 */
const HARMFUL: readonly StorageFate[] = ["torn", "corrupt"];

export class DiskFaultBudget {
  /** By node index: the number of entries committed anywhere when its disk was damaged. */
  readonly #damaged = new Map<number, number>();

  /** The outcomes that the budget allows for this node's disk if it crashes now. */
  fatesOf(world: World, node: Node): readonly StorageFate[] {
    this.#forgetRepaired(world.nodes);
    const others = this.#damaged.size - (this.#damaged.has(node.index) ? 1 : 0);
    return others < Math.floor((clusterNodes(world).length - 1) / 2) ? [...HARMLESS, ...HARMFUL] : HARMLESS;
  }

  /** Must be called for each crash, with the outcome for the disk. */
  note(world: World, node: Node, fate: StorageFate): void {
    if (HARMFUL.includes(fate)) this.#damaged.set(node.index, committedBy(world.nodes));
  }

  #forgetRepaired(nodes: readonly Node[]): void {
    for (const [index, committed] of this.#damaged) {
      const server = readServer(nodes[index] as Node);
      if (server !== undefined && server.commitIndex >= committed) this.#damaged.delete(index);
    }
  }
}

function committedBy(nodes: readonly Node[]): number {
  return nodes.reduce((most, node) => Math.max(most, readServer(node)?.commitIndex ?? 0), 0);
}
