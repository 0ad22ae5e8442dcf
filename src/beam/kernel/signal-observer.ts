/** How a node tells an observer what its trace leaves out: who sends what to whom. Nothing here is traced or hashed. */

import type { Process } from "./process.ts";
import type { RemoteSignal, SignalKind } from "./signal.ts";
import type { Address, Term } from "./term.ts";

/** It is called in the middle of an event, after the trace has the record concerned, and must not modify the node. */
export interface SignalObserver {
  turnBegan(process: Process): void;
  /** By the running process. */
  sent(kind: SignalKind, to: Address, body: Term): void;
  timerFired(to: Address, message: Term): void;
  /** The EXIT of a link or the DOWN of a monitor has reached a process. */
  notified(process: Process, notice: Term): void;
  /** From another node. This alone is called before any record, because a busy receiver leaves none. */
  arrived(signal: RemoteSignal): void;
  /** Its receiver is dead, or its name or alias is gone. */
  dropped(signal: RemoteSignal): void;
  spawned(process: Process): void;
  exited(process: Process, reason: Term): void;
  /** Called by the node's owner. */
  eventEnded(): void;
}
