/**
 * The invariants of membership views, as pure functions for checkers.
 *
 * M1  For each member, a view accepts only greater updates: dead is final for an incarnation, alive beats suspect
 *     only with a larger incarnation, and no member is forgotten (N8).
 * M2  No view holds an incarnation that the member itself has not reached (N8).
 * M3  A member that has been down for longer than the bound is not considered present (N9).
 * M4  Every suspicion has a deadline, by which the suspect has refuted it or is declared dead.
 */

import { nodeName } from "#beam/base/index.ts";
import { memberOf, supersedes } from "./member.ts";
import type { MembershipView } from "./membership-client.ts";

/** M1 and M4, between two observations of one server. */
export function membershipViolationOf(before: MembershipView, after: MembershipView): string | undefined {
  if (after.incarnation < before.incarnation)
    return `M1: ${nodeName(after.node)} has lowered its own incarnation`;
  for (const earlier of before.members) {
    const member = memberOf(after.members, earlier.node);
    if (member === undefined) return `M1: ${nodeName(after.node)} has forgotten ${nodeName(earlier.node)}`;
    if (supersedes(earlier, member))
      return `M1: on ${nodeName(after.node)}, ${nodeName(member.node)} went from ${earlier.status} in incarnation ${earlier.incarnation} back to ${member.status} in ${member.incarnation}`;
  }
  const endless = after.members.find(
    ({ status, suspectUntilUs }) => status === "suspect" && !Number.isFinite(suspectUntilUs),
  );
  return endless === undefined
    ? undefined
    : `M4: ${nodeName(after.node)} suspects ${nodeName(endless.node)} without end`;
}

/** M2, over the views of all nodes at one instant. Nodes whose disk was wiped have to be left out. */
export function incarnationViolationOf(views: readonly MembershipView[]): string | undefined {
  for (const view of views) {
    for (const { node, incarnation } of view.members) {
      const owner = views.find((other) => other.node === node);
      if (owner !== undefined && incarnation > owner.incarnation)
        return `M2: ${nodeName(view.node)} believes in incarnation ${incarnation} of ${nodeName(node)}, which is in ${owner.incarnation}`;
    }
  }
  return undefined;
}
