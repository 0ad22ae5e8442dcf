/**
 * Recorded syscall results: appended to a frame while its code runs, and read back during a replay (`frame.ts`). Until a
 * handler has a frame, they go to the replay buffer.
 *
 * Invariant: a system call with a result records exactly one, through `answer` or `refuse`.
 */

import type { Node } from "./node.ts";
import { error, Raise } from "./raise.ts";
import type { Term } from "./term.ts";

/** A recorded syscall result that was an error. Other results are stored unwrapped. */
export class Refusal {
  readonly reason: Term;

  constructor(reason: Term) {
    this.reason = reason;
  }
}

/** Whether the running code is being replayed. Its calls then have no effect and get their results from `replay`. */
export function isReplaying(node: Node): boolean {
  return node.replayCursor >= 0;
}

/** Returns or raises the next recorded result. */
export function replay<T>(node: Node): T {
  const kept = node.frame?.answers[node.replayCursor++];
  return kept instanceof Refusal ? error(kept.reason) : (kept as T);
}

export function answer<T>(node: Node, value: T): T {
  const { frame } = node;
  if (frame !== undefined) frame.answer(value);
  else node.replayBuffer.answer(value);
  return value;
}

/** Raises an error in the caller. */
export function refuse(node: Node, reason: Term, explanation?: string): never {
  answer(node, new Refusal(reason));
  throw new Raise("error", reason, explanation);
}

/** Raises the error for a name that is not registered. */
export function refuseName(node: Node, name: string): never {
  return refuse(node, "badarg", `no process on ${node.name} has the name "${name}"`);
}
