/**
 * A change detector shared by all checkers of a world, so that each change in a node is computed once.
 *
 * Checkers subscribe to the readers that they use. After an event the readers run first, and then the checkers whose
 * subscriptions match (`subscriptions.ts`).
 *
 * Invariant: a reader's result depends only on the node and on what it last saw there, so only that is captured. All
 * captures of one moment are the same object.
 */

import type { Node } from "../../kernel/index.ts";
import type { WorldView } from "./checker.ts";
import type { Captured, Memory } from "./memory/memory.ts";
import type { ChangeDetector, Occasion, Subscription } from "./subscriptions.ts";

/** Compares a node with the last observation. Returns the new observation and the change, or undefined if nothing is new. */
export type LookAgain<S, C> = (node: Node, last: S | undefined, world: WorldView) => Seen<S, C> | undefined;

export interface Seen<S, C> {
  readonly seen: S;
  readonly change: C | undefined;
}

/** A reader as checkers see it. It runs only if a checker subscribes to it. */
export interface Changes<C> extends Memory, ChangeDetector {
  /** The change caused by the latest event. */
  readonly change: C | undefined;
  /** Changes so far. */
  readonly count: number;
  /** Matches after an event that changed something. */
  readonly subscription: Subscription;
}

/** Gives all checkers of a world the same reader. */
export function sharedReaders<S, C>(
  look: LookAgain<S, C>,
  after: Occasion,
): (world: WorldView) => Changes<C> {
  return oneForEachWorld((world) => new Reader(world, look, after));
}

export function oneForEachWorld<T>(create: (world: WorldView) => T): (world: WorldView) => T {
  const made = new WeakMap<WorldView, T>();
  return (world) => {
    if (!made.has(world)) made.set(world, create(world));
    return made.get(world) as T;
  };
}

interface CapturedReader<S> {
  readonly seen: readonly (S | undefined)[];
  readonly count: number;
}

class Reader<S, C> implements Changes<C> {
  change: C | undefined = undefined;
  count = 0;
  readonly subscription: Subscription = { detector: this, changeBits: 1 };
  readonly after: Occasion;
  /** The last observation of each node. */
  private seen: (S | undefined)[];
  private readonly world: WorldView;
  private readonly look: LookAgain<S, C>;
  private captured: CapturedReader<S> | undefined = undefined;

  constructor(world: WorldView, look: LookAgain<S, C>, after: Occasion) {
    this.after = after;
    this.world = world;
    this.look = look;
    this.seen = world.nodes.map(() => undefined);
  }

  lookAt(node: Node): number {
    const found = this.look(node, this.seen[node.index], this.world);
    if (found === undefined) return 0;
    this.captured = undefined;
    this.seen[node.index] = found.seen;
    this.change = found.change;
    if (found.change === undefined) return 0;
    this.count++;
    return 1;
  }

  capture(): Captured {
    this.captured ??= { seen: this.seen.slice(), count: this.count };
    return this.captured;
  }

  restore(captured: Captured): void {
    this.captured = captured as CapturedReader<S>;
    this.seen = this.captured.seen.slice();
    this.count = this.captured.count;
  }
}
