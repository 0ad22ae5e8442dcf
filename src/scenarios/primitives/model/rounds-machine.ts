/**
 * Numbers the rounds on the Raft log, so that no two hosts ever use one barrier.
 *
 * `[ROUNDS, "open"]` answers with the new state, and `[ROUNDS, "close", outcome]` counts how a round has ended.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import { ROUNDS } from "./names.ts";
import { ALL_ON, type Switches, withSwitches } from "./switches.ts";

export type RoundOutcome = "averaged" | "mixed" | "abandoned";

export type Rounds = Switches & {
  readonly round: number;
  readonly counts: Readonly<Record<RoundOutcome, number>>;
};

export const ROUNDS_MACHINE: StateMachine<Term> = withSwitches<Rounds>({
  name: ROUNDS,
  initial: { ...ALL_ON, round: 0, counts: { averaged: 0, mixed: 0, abandoned: 0 } },
  apply(before, { command }) {
    const [, verb, outcome] = command as readonly [string, string, RoundOutcome];
    const state =
      verb === "open"
        ? { ...before, round: before.round + 1 }
        : { ...before, counts: { ...before.counts, [outcome]: before.counts[outcome] + 1 } };
    return { state, answer: state, notices: [] };
  },
});
