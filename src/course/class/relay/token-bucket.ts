/** A rate limit that allows bursts. */

export interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

export class TokenBucket {
  readonly #rate: Rate;
  #tokens: number;
  #atMs: number = performance.now();

  constructor(rate: Rate) {
    this.#rate = rate;
    this.#tokens = rate.burst;
  }

  take(): boolean {
    if (this.isEmpty()) return false;
    this.#tokens -= 1;
    return true;
  }

  isEmpty(): boolean {
    return this.#refill() < 1;
  }

  isFull(): boolean {
    return this.#refill() >= this.#rate.burst;
  }

  #refill(): number {
    const { burst, perSecond } = this.#rate;
    const nowMs = performance.now();
    this.#tokens = Math.min(burst, this.#tokens + ((nowMs - this.#atMs) * perSecond) / 1_000);
    this.#atMs = nowMs;
    return this.#tokens;
  }
}
