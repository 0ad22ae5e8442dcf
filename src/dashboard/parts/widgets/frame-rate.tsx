/** Painted frames per second of a playing run. It is written directly to the DOM, because it changes too often for a React render. */
import { type ReactNode, useRef } from "react";
import { useRun } from "../../state/hooks.ts";
import { useAnimationFrame } from "./use-animation-frame.ts";

const EVERY_MS = 500;

export function FrameRate(): ReactNode {
  const playing = useRun((run) => run.playing);
  return <dd className="data">{playing ? <Counter /> : "–"}</dd>;
}

function Counter(): ReactNode {
  const element = useRef<HTMLElement>(null);
  const count = useRef({ frames: 0, sinceMs: 0 });
  useAnimationFrame((timeMs) => {
    const state = count.current;
    state.frames++;
    const spanMs = timeMs - state.sinceMs;
    if (spanMs < EVERY_MS) return;
    if (element.current !== null && state.sinceMs > 0)
      element.current.textContent = `${Math.round((state.frames * 1_000) / spanMs)}\u00a0frames/s`;
    count.current = { frames: 0, sinceMs: timeMs };
  }, true);
  return <span ref={element}>–</span>;
}
