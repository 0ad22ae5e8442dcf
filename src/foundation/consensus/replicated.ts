/**
 * What every server computes from the log: the state machine inside its session table.
 *
 * Invariant: a pure function of the entries applied so far; two servers that have applied the same prefix are equal.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { LogEntry, Proposal } from "./entry.ts";
import { applyInOrder, type Report, type Streams } from "./ordering.ts";
import { lookUp, NO_SESSIONS, remember, type Sessions, swept } from "./sessions.ts";
import type { StateMachine } from "./state-machine.ts";

export type Replicated = {
  readonly index: number;
  readonly machineState: Term;
  readonly sessions: Sessions;
  /** Log time: the largest timestamp of any applied entry, in µs. */
  readonly timeUs: number;
  /** Commands the machine has performed; less than those in the log when some were retried. */
  readonly performed: number;
  /** Absent until the first ordered command. */
  readonly $order?: Streams;
};

/** What became of a command; `index` is where it was performed. */
export type Outcome =
  | readonly ["ok", answer: Term, index: number]
  | readonly ["error", reason: "stale_sequence" | "session_expired"];

export type AppliedStep = {
  readonly replicated: Replicated;
  /** For command entries only. */
  readonly outcome: Outcome | undefined;
  readonly notices: readonly Term[];
  readonly report?: Report | undefined;
};

export function initialReplicated(machine: StateMachine<Term>): Replicated {
  return { index: 0, machineState: machine.initial, sessions: NO_SESSIONS, timeUs: 0, performed: 0 };
}

/** A command's outcome according to the session table, without a new log entry. */
export function outcomeOf(
  { sessions, timeUs: knownUs }: Pick<Replicated, "sessions" | "timeUs">,
  command: Omit<Proposal, "command">,
  timeUs = knownUs,
): Outcome | undefined {
  const known = lookUp(sessions, command, timeUs);
  if (known === "new") return undefined;
  if (known === "stale") return ["error", "stale_sequence"];
  return known === "expired" ? ["error", "session_expired"] : ["ok", known.answer, known.index];
}

/** Applies the next entry, with the seeded bugs that are on. */
export function applyEntry(
  machine: StateMachine<Term>,
  before: Replicated,
  entry: LogEntry,
  hasDefect: (name: string) => boolean,
): AppliedStep {
  const { index, term } = entry;
  if (entry.kind !== "command") return { replicated: { ...before, index }, outcome: undefined, notices: [] };
  const { session, sequence, command } = entry;
  const timeUs = Math.max(before.timeUs, entry.timeUs);
  const isSessionless = hasDefect("raft_double_apply_on_retry");
  const known = isSessionless ? undefined : outcomeOf(before, entry, timeUs);
  const kept = swept(before.sessions, before.timeUs, timeUs);
  if (known !== undefined)
    return { replicated: { ...before, index, timeUs, sessions: kept }, outcome: known, notices: [] };
  const applying = { index, term, command, hasDefect };
  const ordered = entry.$order && applyInOrder(machine, before, applying, entry.$order);
  const { state, answer, notices } = ordered ?? machine.apply(before.machineState, applying);
  const sessions = isSessionless ? kept : remember(kept, session, { sequence, index, answer }, timeUs);
  const next = { index, machineState: state, sessions, timeUs, performed: before.performed + 1 };
  const $order = ordered?.streams ?? before.$order;
  const replicated = $order === undefined ? next : { ...next, $order };
  return { replicated, outcome: ["ok", answer, index], notices, report: ordered?.report };
}
