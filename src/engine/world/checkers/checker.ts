/**
 * The checker contract: invariants monitored while a world runs, in tests, in campaigns and on screen.
 *
 * A checker is called after an event with the node where it happened. Most events are irrelevant, so it starts with a cheap
 * identity test: an immutable state that is the same object has not changed.
 *
 * Invariants
 * - A checker never modifies the world: the hash is the same with and without it.
 * - It may be created mid-run; the first state that it sees is its baseline.
 * - It supports time travel: after a world and all its checkers are restored to one moment, each gives the same counts and
 *   violations as in an uninterrupted run. A restore preserves the identity of states, but not always of nodes and never of
 *   processes, so checker memory must hold neither.
 */

import type { EventId, Node } from "../../kernel/index.ts";
import type { DomainLog } from "../domain-log.ts";
import type { InputRecord } from "../input.ts";
import type { Network } from "../network.ts";
import type { Memory } from "./memory/memory.ts";
import type { Subscription } from "./subscriptions.ts";

/** A violation: its time, its description, and the event that exposed it (the end of a causal chain). */
export interface Violation {
  readonly atUs: number;
  readonly text: string;
  readonly event: EventId | undefined;
}

/** What a checker may look at. */
export interface WorldView {
  readonly nodes: readonly Node[];
  /** The time of the event. It never decreases, whereas a node's own `nowUs` stands still while the node is paused or down. */
  readonly nowUs: number;
  /** Liveness is promised only under conditions that these two tell; without them it is not judged. */
  readonly network?: Pick<Network, "peek" | "isBlocked"> | undefined;
  readonly inputs?: readonly InputRecord[] | undefined;
  /** What processes have emitted, where somebody keeps it. */
  readonly emitted?: Pick<DomainLog, "count" | "since"> | undefined;
}

/** A checker instance in one world. Its whole state can be captured and restored. */
export interface RunningChecker extends Memory {
  /** To be called after every event, and after a node was crashed, started or acted on from outside. */
  afterEvent(node: Node, nowUs: number): void;
  /** If present, `createChecks` calls the checker only when one of these matches. */
  readonly subscriptions?: readonly Subscription[] | undefined;
  /** How often it has compared something. */
  readonly checked: number;
  /** False until the run has given it what its invariant is about, however often it has looked. */
  readonly isApplicable: boolean;
  /** Present on a checker that must compare something, as a user's must: why it has not, or undefined if it has. */
  readonly whyIdle?: (() => string | undefined) | undefined;
  /** The first one; a checker that has found one looks no further. */
  readonly violation: Violation | undefined;
}

export interface Checker {
  readonly id: string;
  /** The invariant as a sentence. */
  readonly title: string;
  /** Where it comes from, e.g. "Raft paper §5.2". */
  readonly source: string;
  create(world: WorldView): RunningChecker;
}
