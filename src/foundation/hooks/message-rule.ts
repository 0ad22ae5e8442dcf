/** The value of a hook on one kind of message between processes. `Topic` says what a message is about. */

import type { Context } from "#beam/kernel/index.ts";

/** The members apply in this order, each for all rules before the next. None of them waits. */
export interface MessageRule<Message, Topic> {
  /** In the sender's process: what to send in place of what the rule before it returned. */
  outgoing?<M extends Message>(message: M, topic: Topic): M;
  /** For faults: a message that reaches the receiver just ahead of this one. */
  injected?<M extends Message>(ctx: Context, message: M, topic: Topic): M | undefined;
  /** In the receiver's process. A message counts only if every rule accepts it. */
  accepts?(ctx: Context, message: Message, topic: Topic): boolean;
}

export function asSent<Message, M extends Message, Topic>(
  rules: readonly MessageRule<Message, Topic>[],
  message: M,
  topic: Topic,
): M {
  return rules.reduce((sent, rule) => rule.outgoing?.(sent, topic) ?? sent, message);
}

/** The first that is accepted of the injected messages and this one. */
export function asReceived<Message, M extends Message, Topic>(
  ctx: Context,
  rules: readonly MessageRule<Message, Topic>[],
  message: M,
  topic: Topic,
): M | undefined {
  const injected = rules.map((rule) => rule.injected?.(ctx, message, topic));
  return [...injected, message].find(
    (one) => one !== undefined && rules.every((rule) => rule.accepts?.(ctx, one, topic) !== false),
  );
}
