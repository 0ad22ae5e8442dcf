/**
 * Tracks time-sliced renders in progress. Frames from the worker wait for them, since each would restart the render;
 * user input is handled between slices.
 *
 * Invariant: everybody who waits is called once, when nothing is being drawn any more.
 */
let underWay = 0;
let waiting: readonly (() => void)[] = [];

/** Marks the start of a render. Call the returned function once, when the render is committed or abandoned. */
export function beginDrawing(): () => void {
  underWay += 1;
  return () => {
    underWay -= 1;
    // Deferred, because committing one render may start the next synchronously.
    queueMicrotask(release);
  };
}

/** Calls back once no time-sliced render is in progress, immediately if there is none now. */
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
