/** Majorities and the lease that a majority's answers give: arithmetic on plain lists, one entry per member. */

import type { ElectionConfig } from "./election-protocol.ts";

export function isMajority({ members }: ElectionConfig, count: number): boolean {
  return 2 * count > members.length;
}

/** Records a member's reply in `contacts`. A reply older than the recorded one is ignored. */
export function withContact(
  { members }: ElectionConfig,
  contacts: readonly number[],
  [member, sentUs]: readonly [member: number, sentUs: number],
): readonly number[] {
  return contacts.map((contact, i) => (members[i] === member ? Math.max(contact, sentUs) : contact));
}

/**
 * The end of the leader's lease: `patienceMinUs` after the send time of the newest heartbeat that a majority, itself included, has
 * answered. In a cluster of one, the lease never ends.
 */
export function leaseEndUs(
  { node, members, patienceMinUs }: ElectionConfig,
  contacts: readonly number[],
): number {
  const others = contacts.filter((_, i) => members[i] !== node).sort((a, b) => b - a);
  const needed = Math.floor(members.length / 2);
  const since = needed === 0 ? Number.POSITIVE_INFINITY : others[needed - 1];
  return (since ?? Number.NEGATIVE_INFINITY) + patienceMinUs;
}
