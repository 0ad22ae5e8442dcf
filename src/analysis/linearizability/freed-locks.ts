/**
 * Adds lock expiries to a history. A lock freed by lease expiry or client death is an `expire` operation without a client, which
 * happened before the first server reported it.
 */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { Operation } from "./operation.ts";

/** The domain event that reports a freed lock. */
export const LOCK_FREED = "lock.freed";

/** One operation for each token that its client did not release. `operations` are the clients' own. */
export function freedLocks(
  events: readonly DomainEvent[],
  operations: readonly Operation[],
): readonly Operation[] {
  const isReleased = (token: number): boolean =>
    operations.some(({ op, value, result }) => op === "release" && value === token && result === true);
  const freed = new Map<number, Operation>();
  for (const { name, data, atUs } of events) {
    if (name !== LOCK_FREED) continue;
    const { lock, token } = data;
    if (freed.has(token) || isReleased(token)) continue;
    const about = { client: `lease ${token}`, key: lock, value: token };
    freed.set(token, { ...about, op: "expire", result: true, call: 0, return: atUs });
  }
  return Array.from(freed.values());
}
