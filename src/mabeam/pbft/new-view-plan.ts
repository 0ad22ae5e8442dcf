/** What a new view must start from. The primary computes it, and every backup computes it again to check the primary. */

import type { ClientRequest, PrePrepare, StableCheckpoint, ViewChange } from "./messages.ts";

export interface NewViewPlan {
  readonly stable: StableCheckpoint;
  /** For each sequence number after the checkpoint: the request prepared in the highest view, or a no-op. */
  readonly requests: readonly (ClientRequest | null)[];
}

/** `viewChanges` must not be empty. */
export function planNewView(viewChanges: readonly ViewChange[]): NewViewPlan {
  const stable = viewChanges
    .map((change) => change.stable)
    .reduce((best, next) => (next.snapshot.sequence > best.snapshot.sequence ? next : best));
  const chosen: (PrePrepare | undefined)[] = [];
  for (const { proposal } of viewChanges.flatMap((change) => change.prepared)) {
    const index = proposal.sequence - stable.snapshot.sequence - 1;
    if (index >= 0 && proposal.view > (chosen[index]?.view ?? -1)) chosen[index] = proposal;
  }
  return { stable, requests: Array.from(chosen, (proposal) => proposal?.request ?? null) };
}
