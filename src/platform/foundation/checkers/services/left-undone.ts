/**
 * Detects a deadline that a server has missed although nothing blocks it.
 *
 * A resumed node or a backlogged server catches up within the same instant. So work counts as missed only if it is still undone
 * at a later instant, with an empty mailbox.
 */

import type { Node } from "../../../../engine/kernel/index.ts";
import type { Captured, Memory } from "../../../../engine/world/checkers/memory/memory.ts";
import { SmallMap } from "../../../../engine/world/checkers/memory/small-map.ts";

export class LeftUndone implements Memory {
  readonly #server: string;
  readonly #sinceUs = new SmallMap<number, number | undefined>();

  /** `server`: its registered name. */
  constructor(server: string) {
    this.#server = server;
  }

  /** To be asked after each change of the server on this node. */
  look(node: Node, isOverdue: boolean): boolean {
    const sinceUs = this.#sinceUs.get(node.index);
    if (isOverdue && sinceUs !== undefined) return node.nowUs > sinceUs && !this.#hasWaiting(node);
    if (isOverdue || sinceUs !== undefined) this.#sinceUs.set(node.index, isOverdue ? node.nowUs : undefined);
    return false;
  }

  #hasWaiting(node: Node): boolean {
    const pid = node.names.get(this.#server);
    return pid !== undefined && (node.find(pid)?.mailboxLength ?? 0) > 0;
  }

  capture(): Captured {
    return this.#sinceUs.capture();
  }

  restore(captured: Captured): void {
    this.#sinceUs.restore(captured as Map<number, number | undefined>);
  }
}
