/** A change detector that reads a whole node, but only when its census (counts of spawns, exits and names) has changed. */

import type { Node } from "../../kernel/index.ts";
import type { WorldView } from "./checker.ts";
import { type Changes, oneForEachWorld } from "./shared-reader.ts";
import { AGAIN } from "./subscriptions.ts";

/** Returned instead of a reading while the node is not quiescent: try again next time. */
export const NOT_YET = Symbol("not yet");

/** A second change bit, beside that of `subscription`: the reading differs from this node's previous one. */
export const ANOTHER = 2;

interface Census {
  readonly after: "dirty" | "rest";
  /** Whether spawns count as a change; exits and names always do. */
  readonly hasBirths: boolean;
}

type Read<C> = (node: Node) => C | undefined | typeof NOT_YET;

/** Readers that read a node when its census has changed. `open` is called once for each world. */
export function censusReaders<C>(census: Census, open: () => Read<C>): (world: WorldView) => Changes<C> {
  return oneForEachWorld((world) => new CensusReader(world, census, open()));
}

type CapturedCensus = readonly [censuses: readonly number[], count: number];

class CensusReader<C> implements Changes<C> {
  readonly after: Census["after"];
  readonly subscription = { detector: this, changeBits: 1 };
  change: C | undefined = undefined;
  /** Readings so far, including those that found no change. */
  count = 0;
  private readonly read: Read<C>;
  private readonly hasBirths: boolean;
  private censuses: number[];
  private readings: (C | undefined)[] = [];
  private captured: CapturedCensus | undefined = undefined;

  constructor({ nodes }: WorldView, { after, hasBirths }: Census, read: Read<C>) {
    this.after = after;
    this.hasBirths = hasBirths;
    this.read = read;
    this.censuses = nodes.map(() => -1);
  }

  lookAt(node: Node): number {
    const census = censusOf(node, this.hasBirths);
    if (census === this.censuses[node.index]) return 0;
    const change = this.read(node);
    if (change === NOT_YET) return AGAIN;
    this.censuses[node.index] = census;
    this.count++;
    this.captured = undefined;
    if (change === undefined) return 0;
    this.change = change;
    if (change === this.readings[node.index]) return 1;
    this.readings[node.index] = change;
    return 1 | ANOTHER;
  }

  capture(): CapturedCensus {
    this.captured ??= [this.censuses.slice(), this.count];
    return this.captured;
  }

  restore(captured: CapturedCensus): void {
    this.captured = captured;
    this.censuses = captured[0].slice();
    this.count = captured[1];
    this.readings = [];
  }
}

const NAMES_MAX = 1 << 21;

/** The counts of spawns, exits and registered names, packed into one number. */
export function censusOf({ serial, processCount, names }: Node, hasBirths = true): number {
  return ((hasBirths ? serial : 0) + serial - processCount) * NAMES_MAX + names.size;
}
