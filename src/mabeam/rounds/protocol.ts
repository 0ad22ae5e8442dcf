/** What a feature tells the round coordinator, and the messages between the coordinator and the agents. */

import { type Context, isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import { asSent, defineHook, type MessageRule } from "#foundation/hooks/index.ts";

export type RoundSettings = { readonly [name: string]: string | number };

/** The replicated state. `value` is the outcome of the `step` steps that have been committed. */
export type Agreed<V extends Term, S extends RoundSettings = RoundSettings> = {
  readonly step: number;
  readonly value: V;
  readonly settings: S;
};

export type Request<V extends Term, S extends RoundSettings = RoundSettings> = Agreed<V, S> & {
  /** Equal in duplicates of a request; a step that is asked again has another. */
  readonly id: string;
  readonly replyTo: Pid;
};

export type Answer<A extends Term> = { readonly agent: string; readonly step: number; readonly payload: A };

/** The subject is the protocol's name. A coordinator asks `accepts` only about an answer that it would count. */
export type AnswerRule = MessageRule<Answer<Term>, string>;

/** For the answers of every round protocol of a run. */
export const ANSWER_RULES = defineHook<AnswerRule>("answer_rules");

export interface RoundProtocol<V extends Term, A extends Term, S extends RoundSettings = RoundSettings> {
  /** Of the server, of its state machine, and the tag of its messages. */
  readonly name: string;
  readonly initial: V;
  readonly settings: S;
  /** A step lasts at least `minUs`, and waits for missing answers until `deadlineUs`. */
  readonly minUs: number;
  readonly deadlineUs: number;
  /** Which of the running agents take part; all by default. */
  invite?(value: V, agents: readonly string[], settings: S): readonly string[];
  /** No step is opened meanwhile. A change of the settings may resume the work. */
  isFinished?(value: V, settings: S): boolean;
  /** The settings after a user's change, where merging the two is not enough. */
  configure?(settings: S, change: RoundSettings): S;
  /** The next value from the answers, which are sorted by agent; undefined asks again. */
  conclude(ctx: Context, agreed: Agreed<V, S>, answers: readonly Answer<A>[]): V | undefined;
  /** Called on the active coordinator when a step has been committed. */
  announce(ctx: Context, agreed: Agreed<V, S>): void;
}

/** Seeded bug: an answer to an earlier step is counted in the open one. */
export const COUNTS_LATE_ANSWERS = "rounds_count_late_answers";

export function requestIn<V extends Term, S extends RoundSettings = RoundSettings>(
  name: string,
  message: Term,
): Request<V, S> | undefined {
  return isTagged(message, name) && message[1] === "request" ? (message[2] as Request<V, S>) : undefined;
}

/** A message that an agent addresses to itself while it computes or waits; `sendIfAnswer` then passes it on. */
export function heldAnswer(name: string, request: Request<Term>, agent: string, payload: Term): Term {
  return [name, "answer", { agent, step: request.step, payload }, request.replyTo];
}

/** False for any other message. */
export function sendIfAnswer(ctx: Context, name: string, message: Term): boolean {
  if (!isTagged(message, name) || message[1] !== "answer") return false;
  const answer = asSent(ANSWER_RULES.valuesIn(ctx), message[2] as Answer<Term>, name);
  ctx.send(message[3] as Pid, [name, "answer", answer]);
  return true;
}
