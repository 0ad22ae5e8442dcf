/**
 * A workspace that computes with two-lane SIMD in WebAssembly. It is bit-identical to the plain one and about three times as fast.
 *
 * One memory holds the network, followed by the datasets used so far. When another dataset does not fit, all are evicted, and
 * copied in again on demand.
 */

import {
  ADAM_BETA_2,
  type AdamStep,
  type Dataset,
  type ModelShape,
  SQUARE_MAX,
  sparseRowsOf,
  WEIGHT_MAX,
  type Workspace,
} from "../learning/index.ts";

/** What `assembly/index.ts` exports. Addresses and sizes in bytes. */
export interface SimdCode {
  readonly memory: WebAssembly.Memory;
  readonly weights: WebAssembly.Global;
  readonly velocity: WebAssembly.Global;
  readonly squares: WebAssembly.Global;
  /** Weights and biases together. */
  readonly length: WebAssembly.Global;
  readonly batch: WebAssembly.Global;
  prediction(): number;
  reserve(inputs: number, hidden: number, outputs: number, capacity: number): number;
  lossOf(dataset: number, row: number): number;
  sumGradient(dataset: number, count: number): number;
  applyGradient(momentum: number, rate: number, decay: number, max: number): number;
  applyAdam(...factorsAndBounds: number[]): number;
}

const PAGE_BYTES = 65_536;
/** Datasets are evicted beyond this size, which is about thirty times that of the digits dataset. */
const MEMORY_BYTES = 32 * 1024 * 1024;

type Field = Int32Array | Uint8Array | Float64Array;

export class SimdWorkspace implements Workspace {
  readonly shape: ModelShape;
  readonly capacity: number;
  weights = new Float64Array();
  velocity = new Float64Array();
  squares = new Float64Array();
  #batch = new Uint32Array();
  readonly #code: SimdCode;
  readonly #datasetsAt: number;
  #freeAt: number;
  /** Addresses of the datasets in memory. */
  #places = new WeakMap<Dataset, number>();

  constructor(code: SimdCode, shape: ModelShape, capacity: number) {
    this.#code = code;
    this.shape = shape;
    this.capacity = capacity;
    this.#datasetsAt = code.reserve(shape.inputs, shape.hidden, shape.outputs, capacity);
    this.#freeAt = this.#datasetsAt;
    this.#growTo(this.#datasetsAt);
  }

  get predicted(): number {
    return this.#code.prediction();
  }

  sumGradient(dataset: Dataset, batch: Uint32Array): number {
    const place = this.#placeOf(dataset);
    this.#batch.set(batch);
    return this.#code.sumGradient(place, batch.length);
  }

  applyGradient(momentum: number, rate: number, decay: number): boolean {
    return this.#code.applyGradient(momentum, rate, decay, WEIGHT_MAX) !== 0;
  }

  applyAdam({ gradientScale, beta1, rate, epsilon, decay }: AdamStep): boolean {
    const code = this.#code;
    return (
      code.applyAdam(gradientScale, beta1, ADAM_BETA_2, rate, epsilon, decay, WEIGHT_MAX, SQUARE_MAX) !== 0
    );
  }

  lossOf(dataset: Dataset, row: number): number {
    return this.#code.lossOf(this.#placeOf(dataset), row);
  }

  #placeOf(dataset: Dataset): number {
    const known = this.#places.get(dataset);
    if (known !== undefined) return known;
    const { start, input, value } = sparseRowsOf(dataset);
    const fields = [start, input, value, dataset.labels];
    const bytes = fields.reduce((sum, field) => sum + roomFor(field), 4 * Int32Array.BYTES_PER_ELEMENT);
    if (this.#freeAt + bytes > MEMORY_BYTES) {
      this.#places = new WeakMap();
      this.#freeAt = this.#datasetsAt;
    }
    this.#growTo(this.#freeAt + bytes);
    const place = this.#put(Int32Array.from(fields, (field) => this.#put(field)));
    this.#places.set(dataset, place);
    return place;
  }

  /** Appends a copy of the field and returns its address. */
  #put(field: Field): number {
    const at = this.#freeAt;
    const { buffer, byteOffset, byteLength } = field;
    new Uint8Array(this.#code.memory.buffer, at, byteLength).set(
      new Uint8Array(buffer, byteOffset, byteLength),
    );
    this.#freeAt = at + roomFor(field);
    return at;
  }

  /** Grows the memory to at least `bytes`. Growing detaches its typed arrays, so they are recreated. */
  #growTo(bytes: number): void {
    const { memory, weights, velocity, squares, batch } = this.#code;
    const missing = Math.ceil(bytes / PAGE_BYTES) - memory.buffer.byteLength / PAGE_BYTES;
    if (missing > 0) memory.grow(missing);
    else if (this.weights.length > 0) return;
    const length = this.#code.length.value;
    this.weights = new Float64Array(memory.buffer, weights.value, length);
    this.velocity = new Float64Array(memory.buffer, velocity.value, length);
    this.squares = new Float64Array(memory.buffer, squares.value, length);
    this.#batch = new Uint32Array(memory.buffer, batch.value, this.capacity);
  }
}

/** The field's size in bytes, rounded up so that the next field is aligned for doubles. */
function roomFor({ byteLength }: Field): number {
  return Math.ceil(byteLength / Float64Array.BYTES_PER_ELEMENT) * Float64Array.BYTES_PER_ELEMENT;
}
