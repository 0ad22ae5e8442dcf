/** How a node tells an observer who holds which name. Nothing here is traced or hashed. */

import type { Process } from "./process.ts";
import type { Pid, Term } from "./term.ts";

export interface ProcessName {
  /** `unique` and `duplicate` are the keys of a Registry, `global` covers Horde and Swarm too, and `platform` is the process registry. */
  readonly kind: "local" | "unique" | "duplicate" | "global" | "platform";
  /** The registry's name or the namespace. Empty for a local name. */
  readonly registry: string;
  readonly key: Term;
}

export interface NameChange extends ProcessName {
  readonly pid: Pid;
  readonly isHeld: boolean;
  /** Set if the process has lost the name to another holder. */
  readonly isConflict?: boolean;
  /** The entry is lost when this process exits. */
  readonly tableOwner?: Pid;
}

/** It is called in the middle of an event, and must not modify the node. */
export interface NameObserver {
  changed(change: NameChange): void;
  exited(process: Process, reason: Term): void;
  crashed(): void;
}
