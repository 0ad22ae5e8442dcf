/**
 * The process state of a gen_server, and how observers read it without sending a message.
 *
 * Invariant: the process state is the callback state with no wrapper, except while an idle timeout runs. The callback
 * module, and whether there is a parent, are encoded in the loop, which all servers of that kind share.
 */

import { type Code, isTagged, type Loop, type Process, type Ref, type Term } from "../../kernel/index.ts";
import type { AnyCallbacks } from "./gen-server.ts";

/** Name of the behaviour's module, and of the loops of all gen_servers. */
export const GEN_SERVER = "gen_server";

/** The loop of one kind of server. */
export interface Server extends Loop {
  readonly module: string;
  /** Whether an exit signal from the spawning process stops the server. False after an unlinked start. */
  readonly hasParent: boolean;
  callbacksIn(code: Code): AnyCallbacks;
}

/** A reserved tag: a callback state must not be a tuple that begins with it. */
export const IDLE = "$gen_idle";

/** The process state while an idle timeout of `us` is running. */
export type Idling = readonly [
  tag: typeof IDLE,
  state: Term,
  timeout: { readonly timer: Ref; readonly us: number; readonly message?: Term },
];

export function isIdling(held: Term): held is Idling {
  return isTagged(held, IDLE);
}

/** Unwraps the callback state from the process state. */
export function stateIn(held: Term): Term {
  return isIdling(held) ? held[1] : held;
}

/** Module and state of a gen_server, or undefined for other processes and for one that is still in `init`. */
export function serverStateOf(
  process: Process,
): { readonly module: string; readonly state: Term } | undefined {
  const module = serverModuleOf(process);
  return module === undefined ? undefined : { module, state: stateIn(process.state) };
}

/** Name of the callback module of a gen_server. */
export function serverModuleOf({ loop }: Process): string | undefined {
  return loop?.name === GEN_SERVER ? (loop as Server).module : undefined;
}
