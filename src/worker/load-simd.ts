/**
 * Loads the SIMD training arithmetic on demand and installs it for this thread.
 *
 * Invariant: never rejects. On failure the plain version stays in use, and the next call tries again.
 */

import { loadCode } from "./load-code.ts";

/** Runs `act` once, and gives all callers the same promise. After a failure the next call retries. */
export function onceItWorks(act: () => Promise<void>): () => Promise<void> {
  let acting: Promise<void> | undefined;
  return () => {
    acting ??= act().catch(() => {
      acting = undefined;
    });
    return acting;
  };
}

export const loadSimd = onceItWorks(async () => {
  const { computeInSimd } = await loadCode(() => import("#ml/simd/index.ts"));
  await computeInSimd();
});
