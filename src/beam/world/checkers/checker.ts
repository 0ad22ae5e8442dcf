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

import type { EventId, Node, Process, Term } from "../../kernel/index.ts";
import type { Distribution } from "../distribution.ts";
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
  /** The modules that a user's supervisors were given as children, and that do not exist. */
  readonly missingChildren?: readonly string[];
  /** Present if a user's invariant has raised, which says nothing on whether it holds. The place is null outside the user's code. */
  readonly exception?: {
    readonly reason: string;
    readonly file: string | null;
    readonly line: number | null;
  };
}

/**
 * - **Byzantine faults** below the processes. No disk lies about what is durable, and no link alters a message. Agents and PBFT
 *   replicas can lie.
 * - **Client histories** (R20 and R22). `mabeam history --check` tests linearizability; campaigns do not.
 * - **Progress during faults**, except in [Raft](docs/reference/invariants.md#raft-liveness) and where a scenario has a liveness
 *   invariant of its own. Any other livelock that ends with the faults goes unnoticed, unless it stops virtual time.
 * - **What happened before a checker looked.** Commits and snapshots that a restarted server reads from its disk are trusted.
 *   Vote freshness needs to have seen the candidate. Begun in mid-run, state machine safety ignores entries below the first that
 *   it saw applied.
 * - **Disruption of a new leader**, in its first two election timeouts, as long after it has regained a lost majority, or while
 *   clocks are skewed (R24).
 * - **Bad judgement.** Votes are checked for being counted correctly, not for being wise; `mabeam study` measures that. Whether
 *   an auction rewards truthful bids is left to unit tests.
 * - **Start order, stop order and exit reasons** in supervision trees in general (S1, S4, S6 to S12). The conformance suite
 *   compares those with Erlang/OTP.
 * - **Transient states.** Supervision is checked when a node is idle, so an error that is corrected within one instant is
 *   missed. Registry checkers do not run after a mere spawn.
 * - **A registration that the registry never hears of.** An entry that a caller inserted itself may outlive its holder until
 *   the next sweep, at most 1 s, if the request for a monitor did not arrive.
 * - **Two bugs at once.** Each is tested alone, and a run stops at its first violation.
 *
 * @reference seeded-bugs What the checkers do not see
 */

/**
 * These hold without a checker:
 *
 * | number | invariant | checked by |
 * |---|---|---|
 * | Z1, Z3, Z6 | Same seed, same hash: in any engine, with and without observers, from any checkpoint. | `mabeam engines` and `mabeam travel` |
 * | Z2, Z5 | Time never goes back, and nothing reaches another node sooner than the link allows. | assertions of the kernel and the world |
 * | C1 to C3 | Vector clocks are happened-before, both ways. | the tests of `src/analysis/causality/` |
 *
 * @reference invariants The simulator itself
 */

/** Something that a checker has seen which fails no run, but belongs to its verdict. */
export interface Warning {
  /** A noun phrase, such as "3 crashes that no fault caused". */
  readonly summary: string;
  readonly details: readonly string[];
}

/** What a checker may look at. */
export interface WorldView {
  readonly nodes: readonly Node[];
  /** The time of the event. It never decreases, whereas a node's own `nowUs` stands still while the node is paused or down. */
  readonly nowUs: number;
  /** Liveness is promised only under conditions that these two tell; without them it is not judged. */
  readonly network?: Pick<Network, "peek" | "isBlocked"> | undefined;
  readonly inputs?: readonly InputRecord[] | undefined;
  readonly distribution?: Pick<Distribution, "changedUs" | "isSettled"> | undefined;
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
  /** Called during an event, while the exiting process still has its name and its links. */
  readonly onExit?: ((node: Node, process: Process, reason: Term) => void) | undefined;
  readonly warning?: (() => Warning | undefined) | undefined;
  /** Whether it has a suspicion that only more time can settle. A campaign then extends its healthy phase. */
  readonly isUndecided?: (() => boolean) | undefined;
  /** The first one; a checker that has found one looks no further. */
  readonly violation: Violation | undefined;
}

/**
 * A scenario checks the invariants of its services after every event, and a violation stops the run at that event. The
 * exception is an invariant that an earlier [stage of the roadmap](docs/roadmap.md) is meant to break: it shows as an expected
 * failure, and the run goes on. An invariant that a run gives nothing to compare shows as **not applicable**, and is not counted
 * among those that hold. A scenario that is built on `platform` checks the platform's invariants beside its own.
 *
 * @reference invariants How they are checked
 */
export interface Checker {
  readonly id: string;
  /** The invariant as a sentence. */
  readonly title: string;
  /** Where it comes from, e.g. "Raft paper §5.2". */
  readonly source: string;
  /** Present if it checks a user's code, and not the simulator or the platform. */
  readonly isOwn?: true;
  /** Present if it compares only from some time on, and in a cluster that has been healthy for so long. Every seed of a campaign must let it compare. */
  readonly waitsFor?: { readonly fromUs: number; readonly healthyUs: number };
  create(world: WorldView): RunningChecker;
}
