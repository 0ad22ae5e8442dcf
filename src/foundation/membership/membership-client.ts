/** The client API and read-only view of a node's membership server. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Process, Term } from "#beam/kernel/index.ts";
import { cast, serverStateOf, tryCall } from "#beam/otp/index.ts";
import type { Member } from "./member.ts";
import { MEMBERSHIP, type MembershipState } from "./membership-server.ts";

/** Leaves the cluster gracefully, so that the others do not declare this node dead. A restart joins again. */
export function* leave(
  ctx: Context,
  timeoutUs?: number,
): Blocking<Result<"ok", readonly ["unavailable", Term]>> {
  const answer = yield* tryCall(ctx, MEMBERSHIP, "leave", timeoutUs);
  return answer.ok ? ok("ok") : err(["unavailable", answer.error]);
}

/**
 * The subscriber receives `["membership", "state", sayings]`, then `["membership", "changed", saying]` for each change. A restarted
 * server has no subscribers, so a process that may outlive it must monitor "membership" and subscribe again.
 */
export function subscribeMembers(ctx: Context): void {
  cast(ctx, MEMBERSHIP, ["subscribe", ctx.self]);
}

/** A membership server as data for a screen and for checkers. */
export interface MembershipView {
  readonly node: number;
  readonly incarnation: number;
  /** Ascending by node, including this node. */
  readonly members: readonly Member[];
}

/** The view of a membership server; undefined for any other process. Does not touch the run. */
export function readMembership(process: Process): MembershipView | undefined {
  const server = serverStateOf(process);
  if (server?.module !== MEMBERSHIP) return undefined;
  const { swim } = server.state as MembershipState;
  const { config, incarnation, members: known } = swim;
  return {
    node: config.node,
    incarnation,
    members: known,
  };
}
