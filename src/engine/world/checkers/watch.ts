/**
 * Builds a `RunningChecker` from a check function and the memory containers that it uses.
 *
 * Invariant: `look` keeps no state outside `memory`, so that the whole checker can be captured and restored.
 */

import type { Node } from "../../kernel/index.ts";
import type { RunningChecker, Violation } from "./checker.ts";
import { type Captured, captureAll, type Memory, restoreAll } from "./memory/memory.ts";
import type { ChangeDetector, Subscription } from "./subscriptions.ts";

export interface WatchOptions {
  /** What is wrong after an event in `node`, or undefined. Calls `compared` when there was something to compare. */
  readonly look: (node: Node, compared: () => void) => string | undefined;
  /** Instead of `compared`: a reader that compares for it, and tells it of few changes only. */
  readonly comparer?: { readonly count: number } | undefined;
  /** Everything `look` remembers. */
  readonly memory: readonly Memory[];
  /** Sequence of the event to blame; the newest one in the trace unless told. */
  readonly blame?: (node: Node) => number;
  /** The check runs only when one of these matches. */
  readonly subscriptions?: readonly Subscription[];
}

interface CapturedWatch {
  readonly checked: number;
  readonly violation: Violation | undefined;
  readonly memory: readonly Captured[];
}

/** The same for one that looks at the changes of one reader, which `look` is given. */
export interface ChangeWatchOptions<C> extends Omit<WatchOptions, "look"> {
  readonly look: (change: C, compared: () => void) => string | undefined;
}

export function watch(options: WatchOptions): RunningChecker {
  return new Watch(options, undefined);
}

/** Runs when the reader reports any of `changeBits`, and blames the turn that made the change. */
export function watchChanges<C>(
  reader: ChangeDetector & Memory & { readonly change: C | undefined },
  changeBits: number,
  options: ChangeWatchOptions<C>,
): RunningChecker {
  const memory = [reader, ...options.memory];
  return new Watch(
    {
      ...options,
      memory,
      subscriptions: [{ detector: reader, changeBits }],
      blame: (node) => node.currentSeq,
    },
    reader,
  );
}

class Watch<C> implements RunningChecker {
  violation: Violation | undefined = undefined;
  readonly subscriptions: readonly Subscription[] | undefined;
  private count = 0;
  private readonly comparer: WatchOptions["comparer"];
  private readonly reader: ChangeDetector | undefined;
  private readonly look: ChangeWatchOptions<C>["look"];
  private readonly memory: readonly Memory[];
  private readonly blame: (node: Node) => number;
  private readonly compared = (): void => {
    this.count++;
  };

  constructor(
    { look, comparer, memory, blame = (node) => node.trace.seq, subscriptions }: ChangeWatchOptions<C>,
    reader: ChangeDetector | undefined,
  ) {
    this.reader = reader;
    this.subscriptions = subscriptions;
    this.look = look;
    this.comparer = comparer;
    this.memory = memory;
    this.blame = blame;
  }

  get checked(): number {
    return this.comparer?.count ?? this.count;
  }

  afterEvent(node: Node): void {
    if (this.violation !== undefined) return;
    const text = this.look((this.reader === undefined ? node : this.reader.change) as C, this.compared);
    if (text === undefined) return;
    this.violation = { atUs: node.nowUs, text, event: { node: node.index, seq: this.blame(node) } };
  }

  capture(): CapturedWatch {
    return { checked: this.count, violation: this.violation, memory: captureAll(this.memory) };
  }

  restore({ checked, violation, memory }: CapturedWatch): void {
    this.count = checked;
    this.violation = violation;
    restoreAll(this.memory, memory);
  }
}
