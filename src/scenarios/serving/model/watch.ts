/**
 * A request that the clients repeat, so that the user sees the answer change with each release. It is a single input of the
 * journal.
 *
 * Invariant: the client has at most one repetition under way.
 */

import type { Context, Ref } from "#beam/kernel/index.ts";
import type { Answer } from "./exchanges.ts";

/** Between two repetitions. */
const TURN_US = 250_000;
/** Two seconds of them. With fewer, the shown version flickers during a canary. */
const ANSWERS_KEPT = 8;

export type TimedAnswer = Answer & { readonly sentUs: number };

export type Watch = {
  /** Of the input that started it. */
  readonly number: number;
  /** As the user gave it. */
  readonly text: string;
  readonly startedUs: number;
  readonly timer: Ref;
  readonly pending: { readonly id: number; readonly sentUs: number } | null;
  /** The first that succeeded. */
  readonly first: TimedAnswer | null;
  /** The newest last. */
  readonly answers: readonly TimedAnswer[];
};

export function startWatch(ctx: Context, number: number, text: string): Watch {
  const timer = ctx.startTimer(TURN_US, ctx.self, "turn");
  return { number, text, startedUs: ctx.now(), timer, pending: null, first: null, answers: [] };
}

export function takeTurn(ctx: Context, watch: Watch, ask: (id: number, text: string) => void): Watch {
  // A malformed request would be refused for ever.
  if (watch.answers.at(-1)?.response.status === 400) return watch;
  const timer = ctx.startTimer(TURN_US, ctx.self, "turn");
  if (watch.pending !== null) return { ...watch, timer };
  // Negative, so that it differs from the numbers of the user's inputs.
  const pending = { id: -ctx.now(), sentUs: ctx.now() };
  ask(pending.id, watch.text);
  return { ...watch, timer, pending };
}

/** Takes the answer to a repetition, or to the user's own request. Others, such as a late timeout, change nothing. */
export function noteAnswer(watch: Watch, id: number, given: Answer): Watch {
  const { pending, first, answers } = watch;
  const isOwn = id === watch.number && answers.length === 0;
  if (id !== pending?.id && !isOwn) return watch;
  const answer = { ...given, sentUs: isOwn ? watch.startedUs : (pending?.sentUs ?? given.atUs) };
  return {
    ...watch,
    pending: isOwn ? pending : null,
    first: first ?? (answer.response.status === 200 ? answer : null),
    answers: [...answers, answer].slice(-ANSWERS_KEPT),
  };
}
