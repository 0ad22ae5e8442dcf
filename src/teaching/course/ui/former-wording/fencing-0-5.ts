/** What the Fencing page of 0.5.0 said once a late write had left its picture. */

import type { FormerInput, FormerWords } from "./releases.ts";

const WINDOW_MAX_US = 20_000_000;

export function formerWords({ assigns }: FormerInput<"fencing">): FormerWords {
  const { nowUs, pauses, writes, refusals } = assigns;
  const late = [...writes.filter(({ isStale }) => isStale), ...refusals];
  const pausedUs = pauses.at(-1)?.fromUs ?? nowUs;
  if (!late.some(({ atUs }) => atUs > pausedUs) || late.some(({ atUs }) => atUs > nowUs - WINDOW_MAX_US))
    return {};
  const outcome = "The nodes take the lock in turn, and each writes to the store once.";
  return { outcome, shows: [outcome] };
}
