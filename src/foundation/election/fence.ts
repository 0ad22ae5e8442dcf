/**
 * Fencing (N4): a resource remembers the highest token it has accepted and rejects lower ones.
 *
 * This stops a deposed leader only after its successor's first action there. It does not protect a resource that only the deposed
 * leader can reach.
 */

import { err, ok, type Result } from "#beam/base/index.ts";

/** The largest token accepted so far; 0 at the start, terms begin at 1. */
export type Fence = { readonly token: number };

export const OPEN_FENCE: Fence = { token: 0 };

/** Checks a token. Returns the updated fence, or a refusal with the lowest acceptable token. */
export function pass(fence: Fence, token: number): Result<Fence, readonly ["stale_token", number]> {
  return token < fence.token ? err(["stale_token", fence.token]) : ok({ token });
}
