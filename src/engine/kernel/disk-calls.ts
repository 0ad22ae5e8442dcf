/**
 * System calls that write to a node's disk.
 *
 * A failed write raises its reason, like Erlang code that matches `ok` from the `file` module. Successful writes record no
 * syscall result, so a frame records a failure by the index of the write.
 */

import { writeToDisk } from "./barrier.ts";
import type { Node } from "./node.ts";
import { error } from "./raise.ts";
import type { Term } from "./term.ts";

/** Writes or deletes a record. Raises `enospc` or `erofs` if the disk refuses. */
export function writeOrRaise(node: Node, key: string, value: Term, isDelete: boolean): void {
  const noted = (node.frame ?? node.replayBuffer).noted();
  noted.writes++;
  if (node.replayCursor >= 0) {
    const refused = noted.refused.find(([write]) => write === noted.writes);
    if (refused !== undefined) error(refused[1]);
    return;
  }
  const refusal = node.disk.refusal(isDelete);
  if (refusal === undefined) {
    if (node.isConsoleTurn === true) node.isChangedByConsole = true;
    writeToDisk(node, key, value, isDelete);
    return;
  }
  noted.refused = [...noted.refused, [noted.writes, refusal]];
  error(refusal);
}
