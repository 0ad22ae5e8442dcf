/**
 * Delayed restarts: the supervisor sets a timer, lists the children as `restarting`, and keeps serving requests.
 *
 * Rules
 * - The strategy applies at once: the restart group is stopped when the child fails and started together after the delay, so
 *   no child runs while a sibling it depends on is down.
 * - A child is in at most one pending restart. A later failure whose group includes it takes it over, but never starts it
 *   earlier than was planned.
 * - Terminating a child cancels its pending restart; the rest of its group still restarts.
 * - Each failure counts against the restart intensity when it happens, delayed or not.
 *
 * Without a restart delay, this file adds nothing to the supervisor's state.
 */

import { type Context, emit, type Pid, type Ref, type Term } from "../../kernel/index.ts";
import { sameTerm } from "../same-term.ts";
import type { Child } from "./child-spec.ts";
import { delayUsOf, nextBackOff, type RestartDelay } from "./restart-delay.ts";
import type { SupervisorState } from "./supervisor-state.ts";

/** Children that are started when a timer fires. */
export type RestartWait = {
  readonly timer: Ref;
  readonly dueUs: number;
  /** The key of the failed child: its id, or the dead process's pid if children are kept by pid. */
  readonly key: Term;
  /** The keys of all children to start, including `key`. */
  readonly members: readonly Term[];
};

/** Tag of the timer's message. */
const RESTART_DELAY = "$restart_delay";

const DRAW_RANGE = 2 ** 32;

/** The backoff that applies to a child: its own, or else its supervisor's. */
export function restartDelayOf(state: SupervisorState, child: Child): RestartDelay | undefined {
  return child.restartDelay ?? state.flags.restartDelay;
}

/** The child with one more failure on its record, and how long it has to wait. */
export function backOff(
  ctx: Context,
  delay: RestartDelay,
  child: Child,
): readonly [child: Child, delayUs: number] {
  const next = nextBackOff(delay, child.backOff, ctx.now());
  const delayUs = delayUsOf(delay, next.failures, () => ctx.draw("restart_delay") / DRAW_RANGE);
  return [{ ...child, backOff: next }, delayUs];
}

/** Schedules a delayed restart of `members`. `child` is the one that failed. */
export function putOff(
  ctx: Context,
  state: SupervisorState,
  wait: {
    readonly child: Child;
    readonly key: Term;
    readonly members: readonly Term[];
    readonly delayUs: number;
  },
): SupervisorState {
  const { child, key, members } = wait;
  const overtaken = (state.waits ?? []).filter((one) => one.members.some((member) => has(members, member)));
  const dueUs = Math.max(ctx.now() + wait.delayUs, ...overtaken.map((one) => one.dueUs));
  const delayUs = dueUs - ctx.now();
  const free = leaveWaits(ctx, state, members);
  const timer = ctx.startTimer(delayUs, ctx.self, [RESTART_DELAY]);
  const { id, lastExit, backOff: record } = child;
  emit(ctx, "otp.restart_delayed", {
    supervisor: ctx.self,
    id,
    previous: child.pid as Pid | undefined,
    reason: lastExit?.reason,
    delayUs,
    failures: record?.failures ?? 1,
  });
  return { ...free, waits: [...(free.waits ?? []), { timer, dueUs, key, members }] };
}

/** Removes children from their pending restarts, and cancels the timer of any restart that is left empty. */
export function leaveWaits(ctx: Context, state: SupervisorState, keys: readonly Term[]): SupervisorState {
  const { waits, ...rest } = state;
  if (waits === undefined) return state;
  const left: RestartWait[] = [];
  for (const wait of waits) {
    const members = wait.members.filter((member) => !has(keys, member));
    if (members.length === 0) ctx.cancelTimer(wait.timer);
    else left.push(members.length === wait.members.length ? wait : { ...wait, members });
  }
  return left.length === 0 ? rest : { ...rest, waits: left };
}

/** The pending restart that this timer belongs to, and the state without it. */
export function takeWait(
  state: SupervisorState,
  timer: Term,
): readonly [wait: RestartWait, state: SupervisorState] | undefined {
  const { waits, ...rest } = state;
  const wait = waits?.find((one) => one.timer === timer);
  if (waits === undefined || wait === undefined) return undefined;
  const left = waits.filter((one) => one !== wait);
  return [wait, left.length === 0 ? rest : { ...rest, waits: left }];
}

/** Clears the failure count of a child that was stopped deliberately. */
export function withoutFailures(child: Child): Child {
  const { backOff: _failures, ...rest } = child;
  return child.backOff === undefined ? child : rest;
}

/** Whether `keys` contains `key`, by structural equality. */
export function has(keys: readonly Term[], key: Term): boolean {
  return keys.some((one) => sameTerm(one, key));
}
