/**
 * The sessions' state machine on the platform's Raft log. Every finished step is an entry, so a new leader goes on where
 * the old one stopped.
 *
 * Invariants: the first result of a step counts, and a session that has ended never changes.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import { ENDS_AGAIN, ML_SESSIONS } from "./names.ts";
import type { Outcome, Session, SessionsState, Step } from "./session.ts";

/**
 * ML sessions that run at once.
 *
 * @limit Features
 */
const ACTIVE_MAX = 8;
const ENDED_KEPT = 24;

export type Command =
  | {
      readonly verb: "start";
      readonly session: Pick<Session, "kind" | "seed" | "startedUs" | "deadlineUs" | "participants">;
      /** Its place in the demonstration, so that two leaders cannot both start it; null for a user's. */
      readonly demonstration: number | null;
    }
  | { readonly verb: "step"; readonly id: number; readonly step: Step }
  | { readonly verb: "end"; readonly id: number; readonly outcome: Outcome; readonly atUs: number };

export type Refusal =
  "too_many_active_sessions" | "not_found" | "already_ended" | "duplicate" | "unknown_command";

const REASONS: Readonly<Record<Refusal, string>> = {
  too_many_active_sessions: `at most ${ACTIVE_MAX} sessions run at once`,
  not_found: "there is no session with that number",
  already_ended: "that session has already ended",
  duplicate: "the log has it already",
  unknown_command: "there is no such command",
};

const INITIAL: SessionsState = { started: 0, demonstrated: 0, sessions: [] };

/** Answers `["ok", id]` or `["refused", Refusal, sentence]`. */
export const SESSIONS_MACHINE: StateMachine<Term> = {
  name: ML_SESSIONS,
  initial: INITIAL,
  apply(state, entry) {
    const command = (entry.command as readonly Term[])[1] as Command;
    const next = perform(state as SessionsState, command, entry.hasDefect?.(ENDS_AGAIN) === true);
    if (typeof next === "string") return { state, answer: ["refused", next, REASONS[next]], notices: [] };
    return { state: next, answer: ["ok", command.verb === "start" ? next.started : command.id], notices: [] };
  },
};

function perform(state: SessionsState, command: Command, mayEndAgain: boolean): SessionsState | Refusal {
  if (command?.verb === "start") return start(state, command);
  if (command?.verb !== "step" && command?.verb !== "end") return "unknown_command";
  const session = state.sessions.find(({ id }) => id === command.id);
  if (session === undefined) return command.id <= state.started ? "already_ended" : "not_found";
  if (session.outcome !== null && !mayEndAgain) return "already_ended";
  const revised = (fields: Partial<Session>): SessionsState => ({
    ...state,
    sessions: state.sessions.map((one) => (one === session ? { ...one, ...fields } : one)),
  });
  if (command.verb === "end") {
    const steps = session.steps.map((step) => ({ ...step, output: null }));
    return revised({ steps, outcome: command.outcome, endedUs: command.atUs });
  }
  const { step } = command;
  const isKnown = session.steps.some(({ stage, title }) => stage === step.stage && title === step.title);
  return isKnown ? "duplicate" : revised({ steps: [...session.steps, step] });
}

function start(
  state: SessionsState,
  { session, demonstration }: Command & { verb: "start" },
): SessionsState | Refusal {
  if (demonstration !== null && demonstration !== state.demonstrated) return "duplicate";
  const ended = state.sessions.filter(({ outcome }) => outcome !== null);
  if (state.sessions.length - ended.length >= ACTIVE_MAX) return "too_many_active_sessions";
  const forgotten = ended.slice(0, -ENDED_KEPT);
  const added: Session = {
    ...session,
    id: state.started + 1,
    isDemonstration: demonstration !== null,
    steps: [],
    outcome: null,
    endedUs: null,
  };
  return {
    started: added.id,
    demonstrated: state.demonstrated + Number(demonstration !== null),
    sessions: [...state.sessions.filter((one) => !forgotten.includes(one)), added],
  };
}
