/**
 * Distributed barriers as a replicated state machine. If a waiter gives up, dies or stops renewing, the barrier breaks and the
 * others are told who broke it. The next arrival starts a new one.
 *
 * Invariants: an arrival creates or joins the barrier atomically; a barrier opens once, for exactly `parties` waiters; a
 * finished barrier leaves no state.
 *
 * | command | answer |
 * |---|---|
 * | barrier, arrive, name, id, ticks, parties | `ok` and `waiting` or `opened`; `error` and `[parties, n]` when it is for n |
 * | barrier, renew, name, id, ticks | `ok`; `error not_found` |
 * | barrier, end, name, id | breaks the barrier: `ok`; `error not_found` |
 * | barrier, tick, n | one more tick if there have been n: `ok`; `error` and how many there have been |
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import type { Applied, AppliedEntry, StateMachine } from "../consensus/index.ts";

export const BARRIER = "barrier";

type Member = { readonly id: string; readonly untilTick: number };

export type Barrier = {
  readonly name: string;
  readonly parties: number;
  readonly members: readonly Member[];
};

export type BarrierState = { readonly tick: number; readonly barriers: readonly Barrier[] };

interface Turn {
  state: BarrierState;
  readonly index: number;
  readonly notices: Term[];
}

type Answer = readonly ["ok" | "error", Term];

export const BARRIER_MACHINE: StateMachine<BarrierState> = {
  name: BARRIER,
  initial: { tick: 0, barriers: [] },
  apply(state, { index, command }: AppliedEntry): Applied<BarrierState> {
    const turn: Turn = { state, index, notices: [] };
    const answer: Answer = isTagged(command, BARRIER) ? perform(turn, command) : ["error", "bad_command"];
    return { state: turn.state, answer, notices: turn.notices };
  },
};

function perform(turn: Turn, [, verb, subject, id, ticks, parties]: readonly Term[]): Answer {
  if (verb === "tick") return tick(turn, subject);
  const name = String(subject);
  const barrier = turn.state.barriers.find((one) => one.name === name);
  const member = { id: String(id), untilTick: turn.state.tick + Number(ticks) + 1 };
  if (verb === "arrive")
    return arrive(turn, barrier ?? { name, parties: Number(parties), members: [] }, [
      member,
      Number(parties),
    ]);
  if (barrier === undefined || !barrier.members.some((one) => one.id === id)) return ["error", "not_found"];
  if (verb === "renew") {
    put(turn, name, { ...barrier, members: barrier.members.map((one) => (one.id === id ? member : one)) });
    return ["ok", "waiting"];
  }
  if (verb !== "end") return ["error", "bad_command"];
  broken(turn, barrier, member.id);
  return ["ok", "broken"];
}

function put(turn: Turn, name: string, barrier: Barrier | undefined): void {
  const others = turn.state.barriers.filter((other) => other.name !== name);
  const barriers = barrier === undefined ? others : [...others, barrier];
  turn.state = { ...turn.state, barriers: barriers.sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

function arrive(turn: Turn, barrier: Barrier, [member, parties]: readonly [Member, number]): Answer {
  const { name, members } = barrier;
  if (barrier.parties !== parties) return ["error", ["parties", barrier.parties]];
  const joined = members.some(({ id }) => id === member.id) ? members : [...members, member];
  if (joined.length < parties) {
    put(turn, name, { ...barrier, members: joined });
    return ["ok", "waiting"];
  }
  put(turn, name, undefined);
  turn.notices.push([BARRIER, "opened", name, joined.map(({ id }) => id), turn.index]);
  return ["ok", "opened"];
}

function broken(turn: Turn, { name, members }: Barrier, by: string): void {
  put(turn, name, undefined);
  turn.notices.push([BARRIER, "broken", name, members.map(({ id }) => id), by]);
}

function tick(turn: Turn, expected: Term): Answer {
  if (expected !== turn.state.tick) return ["error", turn.state.tick];
  turn.state = { ...turn.state, tick: turn.state.tick + 1 };
  turn.notices.push([BARRIER, "tick", turn.state.tick]);
  for (const barrier of turn.state.barriers) {
    const silent = barrier.members.find(({ untilTick }) => untilTick <= turn.state.tick);
    if (silent !== undefined) broken(turn, barrier, silent.id);
  }
  return ["ok", turn.state.tick];
}
