/**
 * Fetches the quick arithmetic of training, and lets this thread compute with it: no part of what a page opens with.
 *
 * Invariant: never rejects. Who cannot have it goes on without, and the next one who asks tries again.
 */

/** Does it for the first one who asks; all others wait for the same. Once it has failed, it is tried anew. */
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
  const { computeInSimd } = await import("./simd/compute-in-simd.ts");
  await computeInSimd();
});
