/** A gateway's calls to replicas on behalf of a request, as the response reports them. */

import { nodeName } from "#beam/base/index.ts";
import { REPLICAS, type Track } from "./names.ts";
import type { Inference } from "./replica.ts";

export const ATTEMPTS_MAX = 3;

/** A gateway gives up a request that is older when it closes a window. */
export const HANDLER_DEADLINE_US = 2_000_000;

export type Route = { readonly track: Track; readonly version: number };

export type Attempt = Route & {
  readonly node: number;
  /** When the request joined the gateway's queue. Only the first attempt has it. */
  readonly queuedUs?: number;
  /** Null if the guard refused the call. */
  readonly sentUs: number | null;
  readonly endedUs: number;
} & (
    | { readonly inference: Inference; readonly error: null }
    | { readonly inference: null; readonly error: string }
  );

/** Each canary has breakers of its own, so that it does not inherit the failures of the last. */
export function guardName({ track, version }: Route, node: number): string {
  return `${nodeName(node)}:${REPLICAS[track]}${track === "canary" ? `/v${version}` : ""}`;
}
