/**
 * Releases the models that trace records and recorded flights refer to. A full trace would keep thousands of them alive, although a view shows only
 * a vector's type and length. Each long vector is replaced by that text, so a record reads as before, except that
 * Elixir's `inspect` no longer lists the numbers.
 *
 * Invariant: payloads are copied, never changed, because the run may still use them.
 */

import { formatTerm, type Term } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import { tailLengthOf } from "../run/trace-tails.ts";

const VECTOR_LENGTH_MIN = 256;
/** Bounds the search in one payload, which may be a long log or a deep tree. */
const VALUES_MAX = 256;

export class TraceTrimmer {
  readonly #world: World;
  /** Per node the newest record that has been trimmed. */
  #seqs: readonly number[] = [];
  /** The first flight that has not been trimmed. */
  #flightId = 0;
  #valuesLeft = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /** Trims the records that were added since the last call of this method or of `resume`. */
  trim(): void {
    this.trimTails(this.#world.nodes.map(() => Number.POSITIVE_INFINITY));
    this.resume();
  }

  /** Trims so many records of each node, by default those of a capture. While the run goes on, the others are soon overwritten. */
  trimTails(lengths?: readonly number[]): void {
    for (const { trace, index } of this.#world.nodes) {
      const count = lengths?.[index] ?? tailLengthOf(this.#world);
      trace.mapPayloads(Math.max(this.#seqs[index] ?? 0, trace.seq - count), (one) => this.#trimmed(one));
    }
    this.#world.flights.mapSignals(this.#flightId, (signal) => {
      const body = this.#trimmed(signal.body);
      return body === signal.body ? signal : { ...signal, body };
    });
    this.#flightId = this.#world.flights.count;
  }

  /** Must be called after the world is restored. */
  resume(): void {
    this.#seqs = this.#world.nodes.map(({ trace }) => trace.seq);
    this.#flightId = this.#world.flights.count;
  }

  #trimmed(payload: Term): Term {
    this.#valuesLeft = VALUES_MAX;
    return this.#withoutVectors(payload);
  }

  #withoutVectors(term: Term): Term {
    if (--this.#valuesLeft < 0 || typeof term !== "object" || term === null) return term;
    if (Array.isArray(term)) return this.#inTuple(term);
    if (term.constructor === Object) return this.#inRecord(term as Record<string, Term>);
    const isVector = term instanceof Float32Array || term instanceof Float64Array;
    return isVector && term.length >= VECTOR_LENGTH_MIN ? formatTerm(term) : term;
  }

  #inTuple(tuple: readonly Term[]): Term {
    let result = tuple;
    for (let i = 0; i < tuple.length && this.#valuesLeft > 0; i++) {
      const item = this.#withoutVectors(tuple[i]);
      if (item !== tuple[i]) result = result.with(i, item);
    }
    return result;
  }

  #inRecord(record: Readonly<Record<string, Term>>): Term {
    let result = record;
    for (const key of Object.keys(record)) {
      if (this.#valuesLeft <= 0) break;
      const field = this.#withoutVectors(record[key]);
      if (field !== record[key]) result = { ...result, [key]: field };
    }
    return result;
  }
}
