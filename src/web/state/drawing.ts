/**
 * Tracks time-sliced renders in progress. Frames from the worker wait for them, since each would restart the render;
 * user input is handled between slices.
 *
 * Invariant: everybody who waits is called once, when nothing is being drawn any more.
 */
let underWay = 0;
let waiting: readonly (() => void)[] = [];

/** Says that a drawing has begun. Call what it returns once, when the drawing is on the page or given up. */
export function beginDrawing(): () => void {
  underWay += 1;
  return () => {
    underWay -= 1;
    // What one drawing has put on the page may begin the next one in the same breath.
    queueMicrotask(release);
  };
}

/** Calls back when nothing is being drawn in slices: at once, if that is now. */
export function whenDrawn(callback: () => void): void {
  waiting = [...waiting, callback];
  release();
}

function release(): void {
  if (underWay > 0) return;
  const called = waiting;
  waiting = [];
  for (const callback of called) callback();
}
