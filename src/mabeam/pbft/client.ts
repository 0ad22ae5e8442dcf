/** The client's rule: a result counts once f + 1 replicas report it, because one of them is correct. */

import type { Term } from "#beam/kernel/index.ts";
import type { Group } from "./group.ts";
import { type ClientRequest, digestOf, type Reply } from "./messages.ts";
import { isValid } from "./verify.ts";

export interface Tally {
  readonly replies: readonly Reply[];
  readonly accepted: Reply | undefined;
}

/** Whether any term is a reply that a replica of the group has signed. */
export function isReply(group: Group, term: Term): term is Reply {
  return isValid(group, term) && term.kind === "reply";
}

/** Adds `reply`, which may be any term, to the replies that `request` has got so far. */
export function tallyReply(
  group: Group,
  request: ClientRequest,
  known: readonly Reply[],
  reply: Term,
): Tally {
  const isAnswer =
    isReply(group, reply) && reply.client === request.client && reply.timestamp === request.timestamp;
  if (!isAnswer) return { replies: known, accepted: undefined };
  const replies = [...known.filter(({ from }) => from !== reply.from), reply];
  const digest = digestOf(reply.result);
  const same = replies.filter((one) => one.sequence === reply.sequence && digestOf(one.result) === digest);
  return { replies, accepted: same.length > group.tolerated ? reply : undefined };
}
