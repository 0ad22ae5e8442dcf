/** The client API of distributed supervision. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Term } from "#beam/kernel/index.ts";
import { tryCall } from "#beam/otp/index.ts";
import { submit } from "../consensus/index.ts";
import type { ClusterChild } from "./cluster-child.ts";
import type { PlacementStatus } from "./placement.ts";
import { PLACEMENT } from "./placement-machine.ts";
import { DISTRIBUTED_SUPERVISOR } from "./supervision-state.ts";

/**
 * Why a request failed. After `timeout` it may have been, or may still be, executed; retrying is safe. After `no_leader`,
 * `no_server` and `overloaded` it was not executed; after `stale_sequence` and `session_expired` the outcome is unknown.
 */
export type PlacementError =
  | "already_present"
  | readonly ["bad_spec", string]
  | "timeout"
  | "no_leader"
  | "no_server"
  | "overloaded"
  | "stale_sequence"
  | "session_expired";

const TIMEOUT_US = 5_000_000;

/** Adds a child to the cluster, which places it and keeps it running. Returns its id. */
export function* startChild(
  ctx: Context,
  child: ClusterChild,
  timeoutUs = TIMEOUT_US,
): Blocking<Result<string, PlacementError>> {
  const sequence = ctx.makeRef().serial;
  const session = `${PLACEMENT} client ${ctx.self.toString()}`;
  const answer = yield* submit(ctx, {
    session,
    sequence,
    command: [PLACEMENT, "start_child", child as unknown as Term],
    timeoutUs,
  });
  if (answer[0] === "error") return err(answer[1]);
  const [outcome, value] = answer[1] as readonly [string, Term];
  return outcome === "ok" ? ok(value as string) : err(value as PlacementError);
}

/** A child and where it is to run, as this node knows it. */
export interface ChildPlace {
  readonly id: string;
  readonly node: number | null;
  readonly epoch: number;
  readonly status: PlacementStatus;
}

/** All children of the cluster as this node knows them, ascending by id; undefined when there is no server here. */
export function* whichChildren(ctx: Context): Blocking<readonly ChildPlace[] | undefined> {
  const answer = yield* tryCall(ctx, DISTRIBUTED_SUPERVISOR, "which_children");
  return answer.ok ? (answer.value as unknown as readonly ChildPlace[]) : undefined;
}
