/** For checkers that look at a whole node, but only when processes or names have come or gone there. */

import type { Node } from "../../kernel/index.ts";
import { type Census, censusOf, isSameCensus, NO_CENSUS } from "./census.ts";
import type { WorldView } from "./checker.ts";
import { type Changes, oneForEachWorld, Reader } from "./shared-reader.ts";

/** Instead of a reading: to be asked again after the next event. */
export const NOT_YET = Symbol("not yet");

type Read<C> = (node: Node) => C | undefined | typeof NOT_YET;

/** Readers that read a node when its census is another one than before. `open` is called once for each world. */
export function censusReaders<C>(open: () => Read<C>): (world: WorldView) => Changes<C> {
  return oneForEachWorld((world) => {
    const read = open();
    const look = (node: Node) => {
      const change = read(node);
      return change === NOT_YET ? undefined : { seen: censusOf(node), change };
    };
    return new CensusReader<C>(world, look, "event");
  });
}

class CensusReader<C> extends Reader<Census, C> {
  override lookAt(node: Node): number {
    return isSameCensus(node, this.seen[node.index] ?? NO_CENSUS) ? 0 : super.lookAt(node);
  }
}
