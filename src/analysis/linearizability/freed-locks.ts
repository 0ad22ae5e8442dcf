/**
 * What becomes of a lock without its client: it is freed when the lease is over or the client has died. To the model that is
 * an operation too, `expire`, of nobody in particular; it happened before the first server told of it.
 */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { Operation } from "./operation.ts";

/** The domain event that tells of it. */
export const LOCK_FREED = "lock.freed";

/** One operation for each token that no client has given back itself. `operations`: those of the clients. */
export function freedLocks(
  events: readonly DomainEvent[],
  operations: readonly Operation[],
): readonly Operation[] {
  const isReleased = (token: number): boolean =>
    operations.some(({ op, value, result }) => op === "release" && value === token && result === true);
  const freed = new Map<number, Operation>();
  for (const { name, data, atUs } of events) {
    if (name !== LOCK_FREED) continue;
    const { lock, token } = data as { readonly lock: string; readonly token: number };
    if (freed.has(token) || isReleased(token)) continue;
    const about = { client: `lease ${token}`, key: lock, value: token };
    freed.set(token, { ...about, op: "expire", result: true, call: 0, return: atUs });
  }
  return Array.from(freed.values());
}
