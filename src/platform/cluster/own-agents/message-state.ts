/** What an agent keeps about its messages, apart from the user's state. Both parts are absent until it sends or receives one. */

import { type RoleState, roleState } from "../model/role.ts";
import type { Envelope, Stamp } from "./messages.ts";

/** It ends with the process. */
export type Outbox = {
  /** Of the last message. */
  readonly sequence: number;
  /** The messages that wait until this node knows where their recipients run, oldest first. */
  readonly held: readonly Envelope[];
  /** The whole second of the last message or timer, and their number in it. */
  readonly second: number;
  readonly countInSecond: number;
};

/** The stamp of each sender's newest message. It is saved with the agent's state. */
export type NewestStamps = { readonly [sender: string]: Stamp };

export function messageSlot(feature: string): RoleState<Outbox, NewestStamps> {
  return roleState(`messages:${feature}`);
}
