/**
 * State of the variables server of a node: a copy of the replicated state, the local agents, and the commands on their
 * way into the log. Plain data.
 */

import { keepIdentity } from "#beam/base/index.ts";
import type { Context, Ref, Term } from "#beam/kernel/index.ts";
import type { From } from "#beam/otp/index.ts";
import { NO_REQUESTS, type Order, type RequestQueue } from "#foundation/consensus/index.ts";
import { NO_VARIABLES, type RuleName, type VariableSpec, type VariablesState } from "../variables/index.ts";
import type { LocalAgent } from "./local-agent.ts";
import { VARIABLES } from "./server-name.ts";

/** Table of the node with one row, the newest copy of the replicated state; everybody may read it. */
export const VARIABLES_TABLE = "variables_current";
export const STATE_ROW = "state";
/** Second row: the moment up to which the copy is known to be complete, a `Freshness`. */
export const FRESH_ROW = "fresh";

export type Freshness = {
  /** By the node's own clock: everything decided before it is in the copy. */
  readonly atUs: number;
  /** How long after it a leased read may rely on the copy. */
  readonly leaseUs: number;
};

export type VariablesArgs = {
  /** The variables that the leader declares. */
  readonly specs: readonly VariableSpec[];
  readonly rule?: RuleName;
  /** Leaves the decision to the protocol engine: the server then asks no agent to vote. */
  readonly protocol?: string;
  /** How many leader ticks a proposal may stay open. Default 75: 15 s. */
  readonly deadlineTicks?: number;
  /**
   * All agents switch together this many ticks after the decision, by their nodes' clocks. With 0, the default, each switches as
   * soon as it hears of it. An agent whose node may have missed the switch stops using the variables until it has caught up,
   * which needs a lease no longer than this.
   */
  readonly alignTicks?: number;
  /** The local copy is refreshed so that it is never older than this many ticks. 0, the default, disables leased reads. */
  readonly leaseTicks?: number;
  /** For many agents per node: their commands wait for the next tick, and enter the log as one entry. */
  readonly isBatching?: boolean;
};

/** An empty set of tick counters. */
export const NO_TICKS: { readonly [subject: string]: number } = keepIdentity("no ticks", {});

/** How often duties are looked at: the leader's tick of F1. */
export const TICK_US = 200_000;
export const DEADLINE_TICKS = 75;
/** An unanswered evaluation is asked for again, an unacknowledged version sent again, after this many ticks. */
export const ASK_AGAIN_TICKS = 25;
export const SEND_AGAIN_TICKS = 10;
/** A node may be out of contact for this many ticks before its agents count as down. */
export const SILENCE_TICKS = 5;
/** A command whose answer did not come, e.g. because the consensus server crashed, is submitted again. */
export const RESUBMIT_TICKS = 15;
/** A proposal that could not be brought into the log is given up: its client is told that the outcome is unknown. */
export const GIVE_UP_TICKS = 50;

/** A command in flight. Retries use the same (session, sequence), so that it executes once. */
export type Outstanding = {
  /** What it is for; one command per key is under way at a time. */
  readonly key: string;
  readonly session: string;
  readonly sequence: number;
  readonly command: Term;
  /** Log time at which the command got its id. */
  readonly issuedUs: number;
  readonly sinceTick: number;
  readonly sinceUs: number;
  readonly sentTick: number;
  /** The kind of helper that it was first handed to, if any. */
  readonly carrier?: string;
  /** Who waits for the answer of a proposal. */
  readonly from: From | null;
  /** Present for a user's request. */
  readonly $order?: Order;
};

/** A linearizable read on its way: confirmed by the log's leader, not written into the log. */
export type OutstandingRead = {
  readonly id: number;
  readonly sinceTick: number;
  readonly sinceUs: number;
  readonly sentTick: number;
  /** Who waits for it; null: it renews the lease. */
  readonly from: From | null;
};

export type CoordinatorState = {
  readonly args: VariablesArgs;
  readonly view: VariablesState;
  /** Index of the newest notice folded into the view. */
  readonly viewIndex: number;
  readonly isLeader: boolean;
  readonly term: number;
  readonly locals: readonly LocalAgent[];
  readonly outstanding: readonly Outstanding[];
  readonly reads: readonly OutstandingRead[];
  readonly nextRead: number;
  /** The server's own session, for duties and for people's proposals. */
  readonly session: string;
  readonly nextSequence: number;
  readonly tick: number;
  /** Ticks each open proposal has been seen open by this leader; emptied when it ceases to lead. */
  readonly openTicks: { readonly [proposal: string]: number };
  /** Ticks each node has been out of contact. */
  readonly silentTicks: { readonly [node: string]: number };
  /** Monitor on the local consensus server; null while there is none. */
  readonly consensus: Ref | null;
  /** Users' requests that the log has not answered. */
  readonly $order: RequestQueue;
};

export function initialCoordinator(ctx: Context, args: VariablesArgs): CoordinatorState {
  return {
    args,
    view: NO_VARIABLES,
    viewIndex: 0,
    isLeader: false,
    term: 0,
    locals: [],
    outstanding: [],
    reads: [],
    nextRead: 1,
    // A pid's serial is never used again, so neither is the session.
    session: `${VARIABLES}${ctx.self}`,
    nextSequence: 1,
    tick: 0,
    openTicks: NO_TICKS,
    silentTicks: NO_TICKS,
    consensus: null,
    $order: NO_REQUESTS,
  };
}

/**
 * The state with some fields changed. It is copied at each tick, so the copy is field by field: up to V8 12, a spread creates a
 * new hidden class at each call site (see beam/kernel/README.md).
 */
export function revised(state: CoordinatorState, change: Partial<CoordinatorState>): CoordinatorState {
  const next: CoordinatorState = {
    args: state.args,
    view: state.view,
    viewIndex: state.viewIndex,
    isLeader: state.isLeader,
    term: state.term,
    locals: state.locals,
    outstanding: state.outstanding,
    reads: state.reads,
    nextRead: state.nextRead,
    session: state.session,
    nextSequence: state.nextSequence,
    tick: state.tick,
    openTicks: state.openTicks,
    silentTicks: state.silentTicks,
    consensus: state.consensus,
    $order: state.$order,
  };
  return Object.assign(next, change);
}
