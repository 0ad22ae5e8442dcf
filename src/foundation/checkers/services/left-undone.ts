/**
 * Detects a deadline that a server has missed although nothing blocks it.
 *
 * A resumed node or a backlogged server catches up within the same instant. So work counts as missed only if it is still undone
 * at a later instant, with an empty mailbox. A timer keeps its true time when the node's drift changes, so it can be late by the
 * node's clock; a server that waits for such a timer has missed nothing.
 */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Captured, Memory } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";

export class LeftUndone implements Memory {
  readonly #server: string;
  readonly #sinceUs = new SmallMap<number, number | undefined>();

  /** `server`: its registered name. Its state has `timerDueUs`. */
  constructor(server: string) {
    this.#server = server;
  }

  /** Call after each change of the server on this node. */
  look(node: Node, isOverdue: boolean): boolean {
    const sinceUs = this.#sinceUs.get(node.index);
    if (isOverdue && sinceUs !== undefined) return node.nowUs > sinceUs && !this.#hasWaiting(node);
    if (isOverdue || sinceUs !== undefined) this.#sinceUs.set(node.index, isOverdue ? node.nowUs : undefined);
    return false;
  }

  #hasWaiting(node: Node): boolean {
    const pid = node.names.get(this.#server);
    const process = pid === undefined ? undefined : node.find(pid);
    if (process === undefined) return false;
    const state = serverStateOf(process)?.state as { readonly timerDueUs: number } | undefined;
    const isTimerLate =
      node.clock !== undefined && state !== undefined && state.timerDueUs <= node.localUs(0);
    return process.mailboxLength > 0 || isTimerLate;
  }

  capture(): Captured {
    return this.#sinceUs.capture();
  }

  restore(captured: Captured): void {
    this.#sinceUs.restore(captured as Map<number, number | undefined>);
  }
}
