/**
 * Busy-polls the ports of other shards, because waking a sleeping thread takes longer than a shard's usual wait. Polling needs a
 * host that can read a port without the event loop: Node can, a browser cannot.
 */

/** How long a shard polls before it yields to the event loop. */
const LOOK_OUT_MS = 2;

export class PortPolling {
  /** Time spent polling since the last reset. It counts as waiting, not work. */
  spentMs = 0;
  readonly #takes: (readonly [from: number, take: () => unknown])[] = [];
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** `take` returns that shard's next message, if any. It is undefined on hosts that cannot poll. */
  add(from: number, take: (() => unknown) | undefined): void {
    if (take !== undefined) this.#takes.push([from, take]);
  }

  /** Passes messages to `hear` while `isWaiting` holds, until none has arrived for `LOOK_OUT_MS`. */
  watch(isWaiting: () => boolean, hear: (from: number, message: unknown) => void): void {
    if (this.#takes.length === 0) return;
    let sinceMs = this.#nowMs();
    let nowMs = sinceMs;
    while (isWaiting() && nowMs - sinceMs < LOOK_OUT_MS) {
      for (const [from, take] of this.#takes) {
        const message = take();
        if (message === undefined) continue;
        this.spentMs += this.#nowMs() - sinceMs;
        hear(from, message);
        sinceMs = this.#nowMs();
      }
      nowMs = this.#nowMs();
    }
    this.spentMs += nowMs - sinceMs;
  }
}
