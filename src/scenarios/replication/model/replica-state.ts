/** A replica's state beside its protocol, and its read-only view. */

import type { Process, Ref, Term } from "#beam/kernel/index.ts";
import { type From, serverStateOf } from "#beam/otp/index.ts";
import type { Book } from "./ledger.ts";

export type ReplicaState<S extends Term = Term> = {
  readonly core: S;
  readonly stock: number;
  /** As far as is known here. */
  readonly sold: number;
  readonly book: Book;
  /** Who waits for an answer. */
  readonly callers: readonly (readonly [request: string, from: From])[];
  /** Messages to other replicas since it was opened. */
  readonly sent: number;
  readonly timer: Ref | null;
  readonly timerDueUs: number;
};

/** A replica as data; undefined for any process that is none. Does not touch the run. */
export type ReplicaView = Pick<ReplicaState, "stock" | "sold" | "book" | "sent">;

export function readReplica(process: Process, protocol: string): ReplicaView | undefined {
  const server = serverStateOf(process);
  return server?.module === protocol ? (server.state as ReplicaState) : undefined;
}
