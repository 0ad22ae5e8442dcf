/** A progress line on standard error. It is drawn only on a terminal, and only once the work has taken a while. */

const FIRST_AFTER_MS = 1_000;
const REDRAW_EVERY_MS = 200;
const ERASE_LINE = "\r\u001b[K";

export interface Progress {
  /** Cheap enough to call often: most calls draw nothing. */
  readonly update: (done: number) => void;
  /** Erases the line; call it before printing anything else. */
  readonly clear: () => void;
}

export function startProgress(total: number, unit: string): Progress {
  const line = startLine();
  return {
    update: (done) =>
      line.draw(
        () => `${Number(done.toFixed(1))} of ${total} ${unit} (${Math.floor((100 * done) / total)}%)`,
      ),
    clear: line.clear,
  };
}

/** For work on other threads, which reports nothing until it ends: shows the elapsed time. */
export async function withElapsedTime<T>(work: Promise<T>): Promise<T> {
  const line = startLine();
  const timer = setInterval(() => line.draw(() => "running"), REDRAW_EVERY_MS);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    line.clear();
  }
}

/** For work whose progress is more than a count. */
export function startLine(): { readonly draw: (text: () => string) => void; readonly clear: () => void } {
  const startedMs = performance.now();
  let dueMs = startedMs + FIRST_AFTER_MS;
  let isDrawn = false;
  return {
    draw(text) {
      if (!process.stderr.isTTY) return;
      const nowMs = performance.now();
      if (nowMs < dueMs) return;
      dueMs = nowMs + REDRAW_EVERY_MS;
      isDrawn = true;
      process.stderr.write(`${ERASE_LINE}${text()}, ${Math.round((nowMs - startedMs) / 1_000)} s elapsed`);
    },
    clear() {
      if (isDrawn) process.stderr.write(ERASE_LINE);
      isDrawn = false;
    },
  };
}
