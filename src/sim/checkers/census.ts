/** Whether processes or names have come or gone in a node since it was last looked at, in three comparisons. */

import type { Node } from "../../kernel/index.ts";
import type { WorldView } from "./checker.ts";
import { type Changes, oneForEachWorld, Reader } from "./shared-reader.ts";

export interface Census {
  /** Processes born so far. */
  readonly serial: number;
  /** Processes alive. */
  readonly processes: number;
  readonly names: number;
}

/** Before the first count. */
export const NO_CENSUS: Census = { serial: -1, processes: -1, names: -1 };

export function censusOf(node: Node): Census {
  return { serial: node.serial, processes: node.processCount, names: node.names.size };
}

export function isSameCensus(node: Node, last: Census): boolean {
  return (
    last.serial === node.serial && last.processes === node.processCount && last.names === node.names.size
  );
}

/** Readers that `read` a node with another census than before, after the first event after which it `isReady`. */
export function censusReaders<C>(
  isReady: (node: Node) => boolean,
  read: (node: Node) => C | undefined,
): (world: WorldView) => Changes<C> {
  const look = (node: Node) => (isReady(node) ? { seen: censusOf(node), change: read(node) } : undefined);
  return oneForEachWorld((world) => new CensusReader(world, look, "event"));
}

class CensusReader<C> extends Reader<Census, C> {
  override lookAt(node: Node): number {
    return isSameCensus(node, this.seen[node.index] ?? NO_CENSUS) ? 0 : super.lookAt(node);
  }
}
