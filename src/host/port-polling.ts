/**
 * Waiting for other shards without going to sleep. A thread that sleeps takes longer to wake than a shard mostly waits; so
 * where the host can look at a port without the event loop (Node can, a browser cannot), it does that for a while first.
 */

/** How long a shard looks out before it leaves the waiting to the event loop. */
const LOOK_OUT_MS = 2;

export class PortPolling {
  /** Time spent looking out since it was last set to zero: waiting, not work. */
  spentMs = 0;
  readonly #takes: (readonly [from: number, take: () => unknown])[] = [];
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** `take`: the next message of that shard, or undefined; nothing where the host cannot look. */
  add(from: number, take: (() => unknown) | undefined): void {
    if (take !== undefined) this.#takes.push([from, take]);
  }

  /** Hands on what comes for as long as somebody waits for it, until nothing has come for a while. */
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
