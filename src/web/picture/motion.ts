/** Moves a picture's tokens on the run's virtual clock, without rendering React on every frame. */
import { createContext, useContext, useLayoutEffect } from "react";

export type Draw = (nowUs: number) => void;

export interface Motion {
  readonly drawTimeUs: () => number;
  /** The user has asked for reduced motion: tokens stand still on their paths. */
  readonly isReduced: boolean;
  /** The picture calls these on every animation frame while the run plays. */
  readonly draws: Set<Draw>;
}

export const MotionContext = createContext<Motion>({
  drawTimeUs: () => 0,
  isReduced: true,
  draws: new Set(),
});

/** True while a picture is drawn for a file. Only the virtual clock may move it then, whatever motion the user prefers. */
export const IsOffScreen = createContext(false);

/** Calls `draw` after every render and on every animation frame. It writes to elements, and must not set state. */
export function useMotion(draw: (nowUs: number, isReduced: boolean) => void): void {
  const { drawTimeUs, isReduced, draws } = useContext(MotionContext);
  useLayoutEffect(() => {
    const onFrame: Draw = (nowUs) => draw(nowUs, isReduced);
    onFrame(drawTimeUs());
    draws.add(onFrame);
    return () => void draws.delete(onFrame);
  });
}
