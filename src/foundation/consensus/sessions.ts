/**
 * Client sessions, part of the replicated state, which make retried commands execute once (Raft paper §8, dissertation §6.3).
 *
 * Commands may be outstanding together and reach the log in any order, so a session keeps the results of a window of sequence
 * numbers.
 *
 * A session idle for `SESSION_TTL_US` expires and its results are dropped. Each command carries the time its id was assigned. One
 * older than the retained results may have executed and is rejected; a newer unknown one cannot have.
 *
 * Invariants
 * - Whether a command executes depends only on the log. Time is the largest timestamp of any entry.
 * - A sequence number below the window is rejected: it may have executed, and its result is gone.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { Proposal } from "./entry.ts";

/** How many sequence numbers a session may have outstanding at once. */
export const SESSION_WINDOW = 16;

/** How long the answers of a session are kept after its last command, in µs of log time. */
export const SESSION_TTL_US = 600_000_000;

/** How often expired sessions are cleared away. */
const SWEEP_US = SESSION_TTL_US / 8;

/** Buckets of the table: an update copies one bucket and the list of buckets, not every session. */
const BUCKETS = 64;

export type StoredAnswer = { readonly sequence: number; readonly index: number; readonly answer: Term };

/** Answers by descending sequence, at most SESSION_WINDOW of them. */
type Session = {
  readonly id: string;
  readonly answers: readonly StoredAnswer[];
  /** Log time of its newest answer. */
  readonly usedUs: number;
};

export type Sessions = readonly (readonly Session[])[];

export const NO_SESSIONS: Sessions = Array.from({ length: BUCKETS }, () => []);

/**
 * A command's status at a log time: unseen, executed with this answer, or no longer known, because its session is far past it
 * (`stale`) or has expired since the command got its id (`expired`).
 */
export function lookUp(
  sessions: Sessions,
  { session: id, sequence, issuedUs }: Omit<Proposal, "command">,
  timeUs: number,
): "new" | "stale" | "expired" | StoredAnswer {
  const session = find(sessions, id);
  const answers = session === undefined || hasExpired(session, timeUs) ? [] : session.answers;
  const stored = answers.find((answer) => answer.sequence === sequence);
  if (stored !== undefined) return stored;
  const newest = answers[0]?.sequence;
  if (newest !== undefined && sequence <= newest - SESSION_WINDOW) return "stale";
  return timeUs - issuedUs > SESSION_TTL_US ? "expired" : "new";
}

function hasExpired({ usedUs }: Session, timeUs: number): boolean {
  return timeUs - usedUs > SESSION_TTL_US;
}

/** The table with one more answer; those that fall out of the window are forgotten. */
export function remember(sessions: Sessions, id: string, stored: StoredAnswer, usedUs: number): Sessions {
  const at = bucketOf(id);
  const bucket = sessions[at] ?? [];
  const known = bucket.find((session) => session.id === id);
  const kept = known === undefined || hasExpired(known, usedUs) ? [] : known.answers;
  const newer = kept.filter(({ sequence }) => sequence > stored.sequence);
  const answers = [...newer, stored, ...kept.slice(newer.length)];
  const floor = (answers[0] as StoredAnswer).sequence - SESSION_WINDOW;
  const session = { id, answers: answers.filter((answer) => answer.sequence > floor), usedUs };
  const changed =
    known === undefined ? [...bucket, session] : bucket.map((other) => (other === known ? session : other));
  const next = sessions.slice();
  next[at] = changed;
  return next;
}

/** Removes expired sessions whenever log time passes a multiple of `SWEEP_US`. */
export function swept(sessions: Sessions, beforeUs: number, timeUs: number): Sessions {
  if (Math.floor(beforeUs / SWEEP_US) === Math.floor(timeUs / SWEEP_US)) return sessions;
  return sessions.map((bucket) => {
    const alive = bucket.filter((session) => !hasExpired(session, timeUs));
    return alive.length === bucket.length ? bucket : alive;
  });
}

function find(sessions: Sessions, id: string): Session | undefined {
  return sessions[bucketOf(id)]?.find((session) => session.id === id);
}

/** FNV-1a over UTF-16 units. */
function bucketOf(id: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < id.length; i++) hash = Math.imul(hash ^ id.charCodeAt(i), 0x01000193);
  return (hash >>> 0) % BUCKETS;
}
