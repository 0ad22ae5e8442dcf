/** Moves the nodes to their new places when a partition begins or ends, so that the eye can follow each. */
import { use, useEffect, useState } from "react";
import { useMedia } from "../../widgets/use-media.ts";
import { IsOffScreen } from "../motion.ts";
import type { Sides } from "./cuts.ts";

const GLIDE_MS = 450;

/** The sides before the last change, and how far the nodes have come from there: 1 at rest. */
export function useGlide(sides: Sides): { readonly from: Sides; readonly share: number } {
  const isOffScreen = use(IsOffScreen);
  const isReduced = useMedia("(prefers-reduced-motion: reduce)") || isOffScreen;
  const [glide, setGlide] = useState({ from: sides, to: sides, share: 1 });
  const key = sides.join("|");
  if (glide.to.join("|") !== key) {
    const isSameCluster = glide.to.flat().length === sides.flat().length;
    setGlide({ from: glide.to, to: sides, share: isReduced || !isSameCluster ? 1 : 0 });
  }
  const isMoving = glide.share < 1;
  // biome-ignore lint/correctness/useExhaustiveDependencies: other sides begin another glide.
  useEffect(() => {
    if (!isMoving) return undefined;
    const startMs = performance.now();
    let frame = requestAnimationFrame(function move() {
      const passed = Math.min(1, (performance.now() - startMs) / GLIDE_MS);
      setGlide((known) => ({ ...known, share: passed * (2 - passed) }));
      frame = requestAnimationFrame(move);
    });
    return () => cancelAnimationFrame(frame);
  }, [isMoving, key]);
  return glide;
}
