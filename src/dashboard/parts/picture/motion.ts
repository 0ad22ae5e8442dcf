/** Moves a picture's tokens on the run's virtual clock, without rendering React on every frame. */
import { createContext, useContext, useLayoutEffect, useRef } from "react";

export type Draw = (nowUs: number) => void;

export interface Motion {
  readonly drawTimeUs: () => number;
  /** The user has asked for reduced motion: tokens stand still on their paths. */
  readonly isReduced: boolean;
  /** See `Pace`. It is 0 too in a picture that does not play. */
  readonly pace: number;
  /** Calls `draw` on every animation frame while the run plays, until the returned function is called. */
  readonly follow: (draw: Draw) => () => void;
}

export const MotionContext = createContext<Motion>({
  drawTimeUs: () => 0,
  isReduced: true,
  pace: 0,
  follow: () => () => undefined,
});

/** True while a picture is drawn for a file. Only the virtual clock may move it then, whatever motion the user prefers. */
export const IsOffScreen = createContext(false);

/** Calls `draw` after every render and on every animation frame. It writes to elements, and must not set state. */
export function useMotion(draw: (nowUs: number, isReduced: boolean) => void): void {
  const { drawTimeUs, isReduced, follow } = useContext(MotionContext);
  const latest = useRef<Draw>(undefined);
  useLayoutEffect(() => {
    latest.current = (nowUs) => draw(nowUs, isReduced);
    latest.current(drawTimeUs());
  });
  useLayoutEffect(() => follow((nowUs) => latest.current?.(nowUs)), [follow]);
}
