/** Lets a server answer calls while one of its handlers waits, as OTP's application controller does during a start. */

import {
  answerTo,
  type Blocking,
  isTagged,
  type Receive,
  type Term,
  untilEvent,
} from "../../kernel/index.ts";
import type { From } from "../gen-server/server-results.ts";

function accepts({ ref, tag, match }: Receive, message: Term): boolean {
  if (ref !== undefined) return answerTo(ref)(message);
  return tag === undefined ? (match?.(message) ?? true) : isTagged(message, tag);
}

/** Runs `job`. While it waits without a timeout, each call that `isServed` goes to `serve`; the others stay in the mailbox. */
export function* serving<T>(
  job: Blocking<T>,
  isServed: (request: Term) => boolean,
  serve: (request: Term, from: From) => Blocking<void>,
): Blocking<T> {
  const isCall = (message: Term): boolean => isTagged(message, "$gen_call") && isServed(message[2]);
  let step = job.next();
  while (step.done !== true) {
    const wait = step.value as Receive;
    if (wait.us !== undefined || Number.isFinite(wait.timeoutUs)) {
      step = job.next(yield wait);
      continue;
    }
    const either = untilEvent((message) => accepts(wait, message) || isCall(message), undefined);
    const message = (yield { ...either, isFresh: false }) as readonly Term[];
    if (accepts(wait, message)) step = job.next(message);
    else yield* serve(message[2], message[1] as From);
  }
  return step.value;
}
