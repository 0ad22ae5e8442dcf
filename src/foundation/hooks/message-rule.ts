/** The value of a hook on one kind of message between processes. `Subject` says what a message is about. */

import type { Context } from "#beam/kernel/index.ts";

/** The members apply in this order, each for all rules before the next. None of them waits. */
export interface MessageRule<Message, Subject> {
  /** In the sender's process: what to send in place of what the rule before it returned. */
  outgoing?<M extends Message>(message: M, subject: Subject): M;
  /** For faults: a message that reaches the receiver just ahead of this one. */
  injected?<M extends Message>(ctx: Context, message: M, subject: Subject): M | undefined;
  /** In the receiver's process. A message counts only if every rule accepts it. */
  accepts?(ctx: Context, message: Message, subject: Subject): boolean;
}

export function asSent<Message, M extends Message, Subject>(
  rules: readonly MessageRule<Message, Subject>[],
  message: M,
  subject: Subject,
): M {
  return rules.reduce((sent, rule) => rule.outgoing?.(sent, subject) ?? sent, message);
}

/** The first that is accepted of the injected messages and this one. */
export function asReceived<Message, M extends Message, Subject>(
  ctx: Context,
  rules: readonly MessageRule<Message, Subject>[],
  message: M,
  subject: Subject,
): M | undefined {
  const injected = rules.map((rule) => rule.injected?.(ctx, message, subject));
  return [...injected, message].find(
    (one) => one !== undefined && rules.every((rule) => rule.accepts?.(ctx, one, subject) !== false),
  );
}
