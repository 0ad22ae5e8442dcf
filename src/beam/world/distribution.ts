/**
 * The hook by which a scenario puts a protocol between its nodes and their links. The protocol then carries every signal, and
 * makes and breaks the connections in place of `connections.ts`.
 */

import type { Lanes } from "../base/index.ts";
import type { RemoteSignal } from "../kernel/index.ts";

export interface Distribution {
  /** When a connection was last made or lost, in µs. */
  readonly changedUs: number;
  /** Whether it has nothing left to do by itself, such as a handshake or a timeout. */
  readonly isSettled: boolean;
  /** Called once. It boots the nodes that run from the start. */
  start(): void;
  transmit(from: number, to: number, signal: RemoteSignal): void;
  /** Called after every input and effect, and for each control of the kind `distribution`. It may touch any node. */
  update(inputSeq: number): void;
  mix(lanes: Lanes): void;
  /** Plain data that later events do not change. */
  snapshot(): unknown;
  restore(snapshot: unknown): void;
}
