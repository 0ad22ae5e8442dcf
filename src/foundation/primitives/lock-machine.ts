/**
 * Distributed locks as a replicated state machine: holders, fencing tokens and wait queues.
 *
 * A lock expires after some ticks unless renewed. Ticks are log entries, so every server expires it at the same index. They are
 * at least `TICK_US` apart, so a holder that counts from before its renewal always gives up first.
 *
 * Invariants: the token is the index of the entry that granted the lock, so it grows with every holder; waiters are served in
 * order of arrival; a free lock leaves no state.
 *
 * | command | answer |
 * |---|---|
 * | lock, acquire, name, id, ticks, isPatient | `ok` and the token, or `waiting`; `error held` when not patient |
 * | lock, renew, name, id, ticks | `ok` and the token; `error not_holder` |
 * | lock, end, name, id | gives the lock up, or the place in the queue: `ok`; `error not_found` |
 * | lock, tick, n | one more tick if there have been n: `ok`; `error` and how many there have been |
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import type { Applied, AppliedEntry, StateMachine } from "../consensus/index.ts";

export const LOCK = "lock";

/** Seeded bugs: a waiter inherits the token of the holder before it; the next tick ends every lease. */
const TOKEN_INHERITED = "lock_token_inherited";
const EXPIRES_EARLY = "lock_expires_early";

type Claimant = { readonly id: string; readonly ticks: number };

export type Lock = {
  readonly name: string;
  readonly holder: string;
  readonly token: number;
  /** The tick at which the lock expires. */
  readonly untilTick: number;
  readonly waiting: readonly Claimant[];
};

export type LockState = { readonly tick: number; readonly locks: readonly Lock[] };

interface Turn {
  state: LockState;
  readonly index: number;
  readonly notices: Term[];
  readonly hasDefect: AppliedEntry["hasDefect"];
}

type Answer = readonly ["ok" | "error", Term];

export const LOCK_MACHINE: StateMachine<LockState> = {
  name: LOCK,
  initial: { tick: 0, locks: [] },
  apply(state, { index, command, hasDefect }: AppliedEntry): Applied<LockState> {
    const turn: Turn = { state, index, notices: [], hasDefect };
    const answer: Answer = isTagged(command, LOCK) ? perform(turn, command) : ["error", "bad_command"];
    return { state: turn.state, answer, notices: turn.notices };
  },
};

function perform(turn: Turn, [, verb, subject, id, ticks, isPatient]: readonly Term[]): Answer {
  if (verb === "tick") return tick(turn, subject);
  const lock = turn.state.locks.find(({ name }) => name === subject);
  if (verb === "acquire") {
    const claimant = { id: String(id), ticks: Number(ticks) };
    return acquire(turn, lock, { name: String(subject), claimant, isPatient: isPatient === true });
  }
  if (verb === "renew") {
    if (lock === undefined || lock.holder !== id) return ["error", "not_holder"];

    put(turn, lock.name, { ...lock, untilTick: turn.state.tick + Number(ticks) + 1 });
    return ["ok", lock.token];
  }
  return verb === "end" ? end(turn, lock, id) : ["error", "bad_command"];
}

function put(turn: Turn, name: string, lock: Lock | undefined): void {
  const others = turn.state.locks.filter((other) => other.name !== name);
  const locks = lock === undefined ? others : [...others, lock].sort((a, b) => (a.name < b.name ? -1 : 1));
  turn.state = { ...turn.state, locks };
}

type Wish = { readonly name: string; readonly claimant: Claimant; readonly isPatient: boolean };

function acquire(turn: Turn, lock: Lock | undefined, { name, claimant, isPatient }: Wish): Answer {
  if (lock === undefined) {
    grant(turn, name, [claimant]);
    return ["ok", turn.index];
  }
  if (lock.holder === claimant.id) return ["ok", lock.token];
  if (!isPatient) return ["error", "held"];
  const isKnown = lock.waiting.some(({ id }) => id === claimant.id);
  if (!isKnown) put(turn, name, { ...lock, waiting: [...lock.waiting, claimant] });
  return ["ok", "waiting"];
}

/** Gives the lock to the first of these; without any it is free. */
function grant(turn: Turn, name: string, [next, ...waiting]: readonly Claimant[]): void {
  if (next === undefined) {
    put(turn, name, undefined);
    return;
  }
  const untilTick = turn.state.tick + next.ticks + 1;
  const last = turn.hasDefect?.(TOKEN_INHERITED)
    ? turn.state.locks.find((lock) => lock.name === name)
    : undefined;
  const token = last?.token ?? turn.index;
  put(turn, name, { name, holder: next.id, token, untilTick, waiting });
  turn.notices.push([LOCK, "granted", name, next.id, token]);
}

function end(turn: Turn, lock: Lock | undefined, id: Term): Answer {
  if (lock !== undefined && lock.holder === id) {
    turn.notices.push([LOCK, "freed", lock.name, lock.token, "released"]);
    grant(turn, lock.name, lock.waiting);
    return ["ok", lock.token];
  }
  if (lock === undefined || !lock.waiting.some((one) => one.id === id)) return ["error", "not_found"];
  put(turn, lock.name, { ...lock, waiting: lock.waiting.filter((one) => one.id !== id) });
  return ["ok", 0];
}

function tick(turn: Turn, expected: Term): Answer {
  if (expected !== turn.state.tick) return ["error", turn.state.tick];
  turn.state = { ...turn.state, tick: turn.state.tick + 1 };
  turn.notices.push([LOCK, "tick", turn.state.tick]);
  for (const { name, token, untilTick, waiting } of turn.state.locks) {
    if (untilTick > turn.state.tick && !turn.hasDefect?.(EXPIRES_EARLY)) continue;
    turn.notices.push([LOCK, "freed", name, token, "expired"]);
    grant(turn, name, waiting);
  }
  return ["ok", turn.state.tick];
}
