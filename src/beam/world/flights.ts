/** Signals in flight or recently delivered, for animation only. They are not part of the simulated state. */

import type { RemoteSignal } from "../kernel/index.ts";

export interface Flight {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  /** The arrival time. For a lost signal, roughly when it would have arrived. */
  readonly arriveUs: number;
  readonly lost: boolean;
  readonly signal: RemoteSignal;
}

export interface FlightsCapture {
  readonly flights: readonly Flight[];
  readonly count: number;
}

const CAPACITY = 2048;

export class Flights {
  readonly #ring: (Flight | undefined)[] = new Array<Flight | undefined>(CAPACITY).fill(undefined);
  #count = 0;
  /** Off for headless runs. */
  recording = false;

  add(flight: Omit<Flight, "id">): void {
    if (!this.recording) return;
    const { from, to, sentUs, arriveUs, lost, signal } = flight;
    // A spread would cost several times as much, here and in every scan of the ring.
    this.#ring[this.#count % CAPACITY] = { from, to, sentUs, arriveUs, lost, signal, id: this.#count };
    this.#count++;
  }

  /** Flights that arrive at or after `sinceUs`, oldest first. */
  since(sinceUs: number): Flight[] {
    const found: Flight[] = [];
    for (let i = Math.max(0, this.#count - CAPACITY); i < this.#count; i++) {
      const flight = this.#ring[i % CAPACITY];
      if (flight !== undefined && flight.arriveUs >= sinceUs) found.push(flight);
    }
    return found;
  }

  /** The number of the next flight. */
  get count(): number {
    return this.#count;
  }

  /** Replaces the signal of each flight from `fromId` on. */
  mapSignals(fromId: number, map: (signal: RemoteSignal) => RemoteSignal): void {
    for (let id = Math.max(fromId, this.#count - CAPACITY); id < this.#count; id++) {
      const flight = this.#ring[id % CAPACITY];
      if (flight === undefined) continue;
      const signal = map(flight.signal);
      if (signal !== flight.signal) this.#ring[id % CAPACITY] = { ...flight, signal };
    }
  }

  /** The flights still in transit or delivered since `sinceUs`, and the number of the next flight. */
  capture(sinceUs: number): FlightsCapture {
    return { flights: this.since(sinceUs), count: this.#count };
  }

  restore({ flights, count }: FlightsCapture): void {
    this.#ring.fill(undefined);
    this.#count = count;
    for (const flight of flights) this.#ring[flight.id % CAPACITY] = flight;
  }

  clear(): void {
    this.#ring.fill(undefined);
  }
}
