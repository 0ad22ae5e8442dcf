/** What an agent keeps about its messages, apart from the user's state. Both parts are absent until it sends or receives one. */

import { type RoleState, roleState } from "../role.ts";
import type { Envelope, Stamp } from "./messages.ts";

/** The sender's bookkeeping. It is not checkpointed, so it ends with the process. */
export type Outbox = {
  /** The sequence number of the last message sent. */
  readonly sequence: number;
  /** The messages that wait until this node knows where their recipients run, oldest first. */
  readonly held: readonly Envelope[];
  /** The virtual second of the last message or timer, and how many there were in that second, for the rate limit. */
  readonly second: number;
  readonly countInSecond: number;
};

/** The stamp of each sender's newest message. It is saved with the agent's state. */
export type NewestStamps = { readonly [sender: string]: Stamp };

export function messageSlot(feature: string): RoleState<Outbox, NewestStamps> {
  return roleState(`messages:${feature}`);
}
