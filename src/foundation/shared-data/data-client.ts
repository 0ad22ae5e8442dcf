/** The client API and read-only view of a node's shared data. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Process, Term } from "#beam/kernel/index.ts";
import { serverStateOf, tryCall } from "#beam/otp/index.ts";
import { SHARED_DATA, type SharedDataState } from "./data-server.ts";
import type { Item, Kind } from "./kinds.ts";

/** `unavailable`: the local server did not answer; the operation may or may not have happened. */
export type SharedDataError =
  | "not_found"
  | "storage_failed"
  | readonly ["bad_operation", string]
  | readonly ["other_kind", Kind]
  | readonly ["unavailable", Term];

/** Adds to a counter locally, and returns its value on this node. With `pn_counter`, `by` may be negative. */
export function count(
  ctx: Context,
  name: string,
  by = 1,
  kind: "counter" | "pn_counter" = "counter",
): Blocking<Result<number, SharedDataError>> {
  return ask(ctx, ["update", name, kind, ["add", by]]);
}

/** The value of a counter or register as this node knows it. */
export function readShared(ctx: Context, name: string): Blocking<Result<Term, SharedDataError>> {
  return ask(ctx, ["read", name]);
}

/** This node's own contribution to a grow-only counter, and its actor id. Unlike the total, it is never stale. */
export function readOwnCount(
  ctx: Context,
  name: string,
): Blocking<
  Result<{ readonly actor: string; readonly own: number; readonly total: number }, SharedDataError>
> {
  return ask(ctx, ["read_own", name]);
}

function* ask<T>(ctx: Context, request: readonly Term[]): Blocking<Result<T, SharedDataError>> {
  const answer = yield* tryCall(ctx, SHARED_DATA, request);
  if (!answer.ok) return err(["unavailable", answer.error]);
  const [outcome, value] = answer.value as readonly [string, Term];
  return outcome === "ok" ? ok(value as T) : err(value as SharedDataError);
}

/** A data server as data for a screen and for checkers. */
export interface SharedDataView {
  readonly actor: string;
  readonly items: readonly Item[];
}

/** The view of a data server; undefined for any other process. Does not touch the run. */
export function readSharedData(process: Process): SharedDataView | undefined {
  const server = serverStateOf(process);
  return server?.module === SHARED_DATA ? (server.state as SharedDataState) : undefined;
}
