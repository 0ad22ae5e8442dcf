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
  /** Describes the violation after an event in `node`, if any. Calls `compared` if there was something to check. */
  readonly look: (node: Node, compared: () => void) => string | undefined;
  /** Replaces `compared` when a reader does the comparing and passes only some changes to `look`. */
  readonly comparer?: { readonly count: number } | undefined;
  /** Whether the invariant applied in this check. The checker is "not applicable" until it has. Default: any counted check. */
  readonly appliesTo?: ((node: Node) => boolean) | undefined;
  readonly whyIdle?: RunningChecker["whyIdle"];
  readonly onExit?: RunningChecker["onExit"];
  readonly warning?: RunningChecker["warning"];
  readonly isUndecided?: RunningChecker["isUndecided"];
  /** Everything `look` remembers. */
  readonly memory: readonly Memory[];
  /** The sequence number of the event to blame. Default: the newest in the trace. */
  readonly blame?: (node: Node) => number;
  /** Further data for a violation, read when it is found, because its node may stop afterwards. */
  readonly factsOf?: (node: Node) => Pick<Violation, "missingChildren" | "exception">;
  /** The check runs only when one of these matches. */
  readonly subscriptions?: readonly Subscription[];
}

interface CapturedWatch {
  readonly checked: number;
  readonly hasApplied: boolean;
  readonly violation: Violation | undefined;
  readonly memory: readonly Captured[];
}

/** Options for a checker whose `look` receives the changes that one reader reports. */
export interface ChangeWatchOptions<C> extends Omit<WatchOptions, "look" | "appliesTo"> {
  readonly appliesTo?: ((change: C) => boolean) | undefined;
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
  readonly whyIdle: RunningChecker["whyIdle"];
  readonly onExit: RunningChecker["onExit"];
  readonly warning: RunningChecker["warning"];
  readonly isUndecided: RunningChecker["isUndecided"];
  private count = 0;
  private hasApplied: boolean;
  private readonly appliesTo: ChangeWatchOptions<C>["appliesTo"];
  private readonly comparer: WatchOptions["comparer"];
  private readonly reader: ChangeDetector | undefined;
  private readonly look: ChangeWatchOptions<C>["look"];
  private readonly memory: readonly Memory[];
  private readonly blame: (node: Node) => number;
  private readonly factsOf: WatchOptions["factsOf"];
  private readonly compared = (): void => {
    this.count++;
  };

  constructor(
    {
      look,
      comparer,
      appliesTo,
      whyIdle,
      isUndecided,
      onExit,
      warning,
      memory,
      blame = (node) => node.trace.seq,
      factsOf,
      subscriptions,
    }: ChangeWatchOptions<C>,
    reader: ChangeDetector | undefined,
  ) {
    this.reader = reader;
    this.subscriptions = subscriptions;
    this.look = look;
    this.comparer = comparer;
    this.appliesTo = appliesTo;
    this.hasApplied = appliesTo === undefined;
    this.whyIdle = whyIdle;
    this.onExit = onExit;
    this.warning = warning;
    this.isUndecided = isUndecided;
    this.memory = memory;
    this.blame = blame;
    this.factsOf = factsOf;
  }

  get checked(): number {
    return this.comparer?.count ?? this.count;
  }

  get isApplicable(): boolean {
    if (this.violation !== undefined) return true;
    return (
      this.hasApplied && (this.appliesTo !== undefined || this.checked > 0) && this.whyIdle?.() === undefined
    );
  }

  afterEvent(node: Node, nowUs: number): void {
    if (this.violation !== undefined) return;
    const seen = (this.reader === undefined ? node : this.reader.change) as C;
    const text = this.look(seen, this.compared);
    if (!this.hasApplied) this.hasApplied = this.appliesTo?.(seen) === true;
    if (text === undefined) return;
    this.violation = {
      atUs: nowUs,
      text,
      event: { node: node.index, seq: this.blame(node) },
      ...this.factsOf?.(node),
    };
  }

  capture(): CapturedWatch {
    const { count: checked, hasApplied, violation } = this;
    return { checked, hasApplied, violation, memory: captureAll(this.memory) };
  }

  restore({ checked, hasApplied, violation, memory }: CapturedWatch): void {
    this.count = checked;
    this.hasApplied = hasApplied;
    this.violation = violation;
    restoreAll(this.memory, memory);
  }
}
