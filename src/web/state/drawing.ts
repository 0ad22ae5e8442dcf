/**
 * What the page is drawing in slices just now. Frames of the run wait for it: each of them would begin the drawing anew.
 * Whoever presses something does not wait, and is heard between two slices.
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
