/**
 * A node's lease, and the monitoring of other nodes' leases.
 *
 * A node counts its lease from when it requested the renewal. The monitor counts from when it saw the renewal applied, which is
 * later, and adds `graceUs`. So a node kills its copies before they can be started elsewhere.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { submitAsync } from "../consensus/index.ts";
import { isFlagOff } from "../feature-flags/index.ts";
import { record } from "../telemetry/index.ts";
import { PLACEMENT } from "./placement-machine.ts";
import { mayRunCopies, ownOf, type SupervisionState, watchedOf } from "./supervision-state.ts";

/** Submits a command to the log. Its answer, if any, carries `tag`. */
function submitPlacement(
  ctx: Context,
  state: SupervisionState,
  command: readonly Term[],
  tag: Term,
): SupervisionState {
  const sequence = state.sequence + 1;
  const { session, config } = state;
  submitAsync(ctx, { session, sequence, command: [PLACEMENT, ...command], tag, timeoutUs: config.leaseUs });
  return { ...state, sequence };
}

/** Asks for a session, or for the renewal of the one there is. */
export function askForLease(ctx: Context, state: SupervisionState): SupervisionState {
  const { node, granted, session, config } = state;
  const isFresh = state.leaseUntilUs - ctx.now() > config.leaseUs / 2;
  if (config.failoverUs !== undefined && granted !== null && isFresh) return state;
  const tag = [granted === null ? "node_up" : "renew", granted, ctx.now()];
  const command = granted === null ? ["node_up", node, session] : ["renew", node, granted];
  return submitPlacement(ctx, state, command, tag);
}

/** Handles the answer to a lease request that was sent at `sentUs`. */
export function leaseAnswered(
  ctx: Context,
  state: SupervisionState,
  [kind, about, sentUs]: readonly [Term, Term, number],
  [outcome, value]: readonly [string, Term],
): SupervisionState {
  const isOfSession = kind === "renew" ? about === state.granted && about !== null : state.granted === null;
  if (!isOfSession) return state;
  if (outcome !== "ok")
    return kind === "renew" && value === "fenced" ? withoutLease(ctx, state, "fenced") : state;
  const granted = kind === "node_up" ? (value as number) : state.granted;
  const leaseUntilUs = Math.max(state.leaseUntilUs, sentUs + state.config.leaseUs);
  const hasLease = leaseUntilUs > ctx.now();
  if (hasLease && !mayRunCopies(state)) record(ctx, "placement.lease_gained", { session: granted ?? 0 });
  return { ...state, granted, leaseUntilUs, hasLease };
}

/** Drops the lease, because it has expired or the cluster has ended the session. An ended session must be requested again. */
export function withoutLease(
  ctx: Context,
  state: SupervisionState,
  cause: "expired" | "fenced",
): SupervisionState {
  const session = state.granted ?? 0;
  const copies = state.copies.filter(({ pid }) => pid !== null).length;
  const granted = cause === "fenced" ? null : state.granted;
  const leaseUntilUs = cause === "fenced" ? 0 : state.leaseUntilUs;
  const next = { ...state, granted, hasLease: false, leaseUntilUs };
  if (mayRunCopies(state) && !mayRunCopies(next))
    record(ctx, "placement.lease_lost", { session, copies, cause });
  return next;
}

/** The leader of the log reports nodes that have renewed nothing for too long. */
export function reportSilent(ctx: Context, state: SupervisionState): SupervisionState {
  const nowUs = ctx.now();
  const { leaseUs, graceUs, failoverUs } = state.config;
  const isHasty = state.defects.includes("placement_takes_over_early");
  const patienceUs = isHasty ? Math.floor(leaseUs / 3) : leaseUs + graceUs;
  let next: SupervisionState = { ...state, watched: watchedOf(state, nowUs) };
  if (failoverUs !== undefined) next = { ...next, unreachable: unreachableNodes(ctx, state) };
  if (!state.isLogLeader || isFlagOff(ctx, "distributed_supervision")) return next;
  // Seeded bug: the leader waits for a lost node for ever.
  if (ctx.hasDefect("placement_never_fails_over")) return next;
  for (const { record: seen, sinceUs } of next.watched) {
    const isUnreachable = nowUs - (next.unreachable?.[seen.node] ?? nowUs) >= (failoverUs ?? Infinity);
    if (!seen.isUp || (nowUs - sinceUs < patienceUs && !isUnreachable)) continue;
    next = submitPlacement(ctx, next, ["node_down", seen.node, seen.session, seen.renewals], "told");
  }
  return next;
}

function unreachableNodes(ctx: Context, state: SupervisionState): { readonly [node: number]: number } {
  if (!state.isLogLeader) return {};
  const connected = ctx.connectedNodes();
  const absent = state.placements.nodes.filter(({ node }) => node !== ctx.node && !connected.includes(node));
  return Object.fromEntries(absent.map(({ node }) => [node, state.unreachable?.[node] ?? ctx.now()]));
}

type Ended = readonly [verb: "released" | "done" | "failed", id: string, epoch: number];

/** The pending reports about this node's children, each with its verb, child and epoch. */
export function endedOf(state: SupervisionState): readonly Ended[] {
  return ownOf(state).flatMap(({ id, epoch, status }): Ended[] => {
    const copy = state.copies.find((one) => one.id === id);
    if (status === "moving" || status === "stopping") {
      const isGone = copy === undefined || state.defects.includes("placement_releases_running");
      return isGone ? [["released", id, epoch]] : [];
    }
    if (copy?.epoch !== epoch) return [];
    if (copy.phase === "finished") return [["done", id, epoch]];
    return copy.phase === "failed" ? [["failed", id, epoch]] : [];
  });
}

/** Reports copies that are gone, finished or failed. The report is repeated until the log has it. */
export function reportEnded(ctx: Context, state: SupervisionState): SupervisionState {
  return endedOf(state).reduce((next, ended) => submitPlacement(ctx, next, ended, "told"), state);
}
