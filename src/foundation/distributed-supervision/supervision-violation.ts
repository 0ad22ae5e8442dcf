/**
 * The invariants of distributed supervision, as pure functions for checkers.
 *
 * P1  A child's epoch never decreases, and its node or session changes only with a larger epoch.
 * P2  No child has two running copies at one instant. Exclude nodes that are down or paused: a paused node's copies
 *     do not run, and are killed when it resumes.
 * P3  A node without a lease runs nothing.
 * P4  A node runs no copy that it knows to be placed elsewhere. With `failoverUs` this takes the place of P2 and P3.
 */

import { nodeName } from "#beam/base/index.ts";
import type { SupervisionView } from "./read-supervision.ts";

/** P1, between two observations of one server. A child that was stopped and added again counts as new. */
export function placementViolationOf(before: SupervisionView, after: SupervisionView): string | undefined {
  if (before.children === after.children) return undefined;
  for (const child of after.children) {
    const earlier = before.children.find(({ id }) => id === child.id);
    if (earlier === undefined) continue;
    if (child.epoch < earlier.epoch) return `P1: the epoch of ${child.id} fell to ${child.epoch}`;
    const isMoved = child.node !== null && (child.node !== earlier.node || child.session !== earlier.session);
    if (isMoved && child.epoch === earlier.epoch)
      return `P1: ${child.id} has changed its node within epoch ${child.epoch}`;
  }
  return undefined;
}

/** P2, over the views of all running nodes at one instant. */
export function copyViolationOf(views: readonly SupervisionView[]): string | undefined {
  const seen = new Map<string, { readonly node: number; readonly epoch: number }>();
  for (const { node, copies } of views) {
    for (const { id, epoch, pid } of copies) {
      if (pid === null) continue;
      const other = seen.get(id);
      if (other !== undefined)
        return `P2: ${id} runs on ${nodeName(other.node)} in epoch ${other.epoch} and on ${nodeName(node)} in epoch ${epoch}`;
      seen.set(id, { node, epoch });
    }
  }
  return undefined;
}

/** P3, for one node at local time `nowUs`. The instant of expiry is allowed, because the copies are being killed then. */
export function leaseViolationOf(view: SupervisionView, nowUs: number): string | undefined {
  const isOver = view.session === null || nowUs > view.leaseUntilUs;
  const running = view.copies.find(({ phase }) => phase === "running");
  return isOver && running !== undefined
    ? `P3: ${running.id} runs on ${nodeName(view.node)}, which has no lease`
    : undefined;
}

/** P4, of one node. */
export function fencingViolationOf({ node, session, children, copies }: SupervisionView): string | undefined {
  const fenced = copies.find(({ id, epoch, phase }) => {
    if (phase !== "running") return false;
    const child = children.find((one) => one.id === id);
    return child?.node !== node || child.session !== session || child.epoch !== epoch;
  });
  return (
    fenced &&
    `P4: ${fenced.id} still runs on ${nodeName(node)}, which knows that epoch ${fenced.epoch} is over`
  );
}
