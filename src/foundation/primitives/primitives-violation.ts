/**
 * The invariants of locks, as pure functions for checkers.
 *
 * L1  In the log, a lock changes its holder only together with a larger token (N3).
 * L2  No two processes believe that they hold one lock at one instant. Exclude paused or backlogged holders: their
 *     fencing tokens make them harmless.
 * L3  No process holds a lock beyond its lease.
 */

import type { LockState } from "./lock-machine.ts";
import type { PrimitivesView } from "./primitives-client.ts";

/** L1, between two observations of one server's state machine. */
export function tokenViolationOf(before: LockState, after: LockState): string | undefined {
  for (const lock of after.locks) {
    const earlier = before.locks.find(({ name }) => name === lock.name);
    if (earlier === undefined || earlier.holder === lock.holder || lock.token > earlier.token) continue;
    return `L1: ${lock.name} went to another holder under token ${lock.token} after ${earlier.token}`;
  }
  return undefined;
}

/** L2, over the views of all running nodes, each with what its clock shows. */
export function holderViolationOf(
  views: readonly { readonly view: PrimitivesView; readonly nowUs: number }[],
): string | undefined {
  const held: PrimitivesView["claims"][number][] = [];
  for (const { view, nowUs } of views) {
    for (const claim of view.claims) {
      const { name, pid, token, phase, leaseUntilUs } = claim;
      if (phase !== "held" || leaseUntilUs <= nowUs) continue;
      const other = held.find((one) => one.name === name);
      if (other !== undefined)
        return `L2: ${name} is held by ${other.pid.toString()} with token ${other.token} and by ${pid.toString()} with ${token}`;
      held.push(claim);
    }
  }
  return undefined;
}

/** L3, of one server whose clock shows `nowUs`. */
export function overstayViolationOf({ claims }: PrimitivesView, nowUs: number): string | undefined {
  const late = claims.find(({ phase, leaseUntilUs }) => phase === "held" && leaseUntilUs < nowUs);
  return late === undefined
    ? undefined
    : `L3: ${late.pid.toString()} holds ${late.name} with token ${late.token} beyond its lease`;
}
