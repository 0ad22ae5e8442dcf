/**
 * One turn of a gen_statem: from a message until no event is left (gen_statem.erl: loop_event … loop_done).
 *
 * Event order
 * - Events inserted by a result come first, in action order.
 * - After a state change come the postponed events, oldest first, then those already queued.
 * - Zero timeouts come when no event is left, before the next message.
 *
 * Invariants
 * - A turn exists only within one handler call: it is mutated in place and is never part of process state.
 * - Lists shared with process state are replaced, never mutated; the turn owns only `queue` and what a transition collects.
 */

import type { Context, Pid, Term } from "../../kernel/index.ts";
import { sameTerm } from "../same-term.ts";
import type { StatemEvent, TimeoutAction } from "./statem-results.ts";
import type { SetTimeout, StatemState } from "./statem-state.ts";
import { applyTimeouts, dropTimeout, takeDue } from "./statem-timeouts.ts";

export interface Turn {
  readonly module: string;
  readonly parent: Pid | undefined;
  /** The state before the current transition. An enter call receives it, and so does `terminate` after a crash. */
  state: Term;
  data: Term;
  postponed: readonly StatemEvent[];
  timeouts: readonly SetTimeout[];
  queue: StatemEvent[];

  /** The event being handled. */
  event: StatemEvent;
  /** The next callback is the enter call of `nextState`. */
  isEntering: boolean;
  nextState: Term;
  nextData: Term;
  isPostponed: boolean;
  inserted: StatemEvent[];
  timeoutActions: TimeoutAction[];
}

const NOTHING: StatemEvent = ["internal", undefined];

/** A turn that has these events to handle. */
export function beginTurn(server: StatemState, queue: StatemEvent[]): Turn {
  const { module, parent, state, data, postponed, timeouts } = server;
  return {
    module,
    parent,
    state,
    data,
    postponed,
    timeouts,
    queue,
    event: NOTHING,
    isEntering: false,
    nextState: state,
    nextData: data,
    isPostponed: false,
    inserted: [],
    timeoutActions: [],
  };
}

/** Takes the next event: from the queue, else a timeout that is due. False when none is left. */
export function takeEvent(turn: Turn): boolean {
  const queued = turn.queue.shift();
  if (queued !== undefined) {
    turn.event = queued;
    return true;
  }
  const due = takeDue(turn.timeouts);
  if (due === undefined) return false;
  const [{ type, content }, rest] = due;
  turn.timeouts = rest;
  turn.event = [type, content];
  return true;
}

/** Commits the transition's state, data, timeouts and events. */
export function closeTransition(ctx: Context, turn: Turn): void {
  if (turn.isPostponed) turn.postponed = [...turn.postponed, turn.event];
  if (!sameTerm(turn.state, turn.nextState)) {
    if (turn.postponed.length > 0) turn.queue = [...turn.postponed, ...turn.queue];
    turn.postponed = [];
    turn.timeouts = dropTimeout(ctx, turn.timeouts, "state_timeout");
  }
  turn.timeouts = dropTimeout(ctx, turn.timeouts, "timeout");
  if (turn.timeoutActions.length > 0) {
    turn.timeouts = applyTimeouts(ctx, turn.timeouts, turn.timeoutActions);
    turn.timeoutActions = [];
  }
  if (turn.inserted.length > 0) {
    turn.queue = [...turn.inserted, ...turn.queue];
    turn.inserted = [];
  }
  turn.state = turn.nextState;
  turn.data = turn.nextData;
  turn.isPostponed = false;
}

/** The process state at the end of the turn. */
export function settled(turn: Turn): StatemState {
  const { module, parent, state, data, postponed, timeouts } = turn;
  return { module, parent, state, data, postponed, timeouts };
}
