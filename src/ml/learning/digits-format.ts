/**
 * Reading `digits.bin`: 1,797 scanned digits of 8×8 grey values (source and licence: `data/LICENSE.md`), then the
 * drawn ones of `tools/generate/drawn-digits.mjs`.
 *
 *   bytes 0–3    "MLDG"
 *   byte  4      version, 2
 *   byte  5      number of classes, 10
 *   bytes 6–7    features per row, 64 (big-endian)
 *   bytes 8–11   number of rows (big-endian)
 *   bytes 12–15  checksum of all pixels and labels (big-endian)
 *   then the rows, packed as `DigitsReader` reads them: 17 bytes for a digit of 65 numbers
 *
 * The file comes from outside, so everything about it that can be wrong is an answer and not an assertion.
 */

import { assert, createPrng, err, ok, type Result } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import { BitDecoder, CERTAIN } from "./bit-decoder.ts";
import { type Dataset, takeRows } from "./dataset.ts";

/** Why bytes are not a digits file. */
export type DigitsError =
  | { readonly kind: "wrong_magic" }
  | { readonly kind: "wrong_version"; readonly version: number }
  | { readonly kind: "wrong_shape"; readonly featureCount: number; readonly classCount: number }
  | { readonly kind: "wrong_number_of_rows"; readonly rows: number }
  | { readonly kind: "wrong_checksum" };

const MAGIC = 0x4d4c4447;
const VERSION = 2;
const FEATURES = 64;
const CLASSES = 10;
export const PIXEL_MAX = 16;
const HEADER_BYTES = 16;
/** A larger row count means an invalid file, which is rejected before memory is allocated for it. */
const ROWS_MAX = 10_000;

const SCANNED_ROWS = 1797;
/** Rows used for training by the reference figure; the other 600 are held out. */
const TRAIN_ROWS = 1197;

/** Caches the result, because every run of a page or a campaign decodes the same bytes. */
const known = new WeakMap<Uint8Array, Result<Dataset, DigitsError>>();

/** The digits, pixels scaled to 0, 1/16, … 1; or what is wrong with the bytes, which must not change afterwards. */
export function decodeDigits(bytes: Uint8Array): Result<Dataset, DigitsError> {
  const decoded = known.get(bytes) ?? decode(bytes);
  known.set(bytes, decoded);
  return decoded;
}

function decode(bytes: Uint8Array): Result<Dataset, DigitsError> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length < HEADER_BYTES || view.getUint32(0) !== MAGIC) return err({ kind: "wrong_magic" });
  const version = view.getUint8(4);
  if (version !== VERSION) return err({ kind: "wrong_version", version });
  const classCount = view.getUint8(5);
  const featureCount = view.getUint16(6);
  if (classCount !== CLASSES || featureCount !== FEATURES)
    return err({ kind: "wrong_shape", featureCount, classCount });
  const rows = view.getUint32(8);
  if (rows === 0 || rows > ROWS_MAX) return err({ kind: "wrong_number_of_rows", rows });
  const features = new Float32Array(rows * FEATURES);
  const labels = new Uint8Array(rows);
  const reader = new DigitsReader(bytes, HEADER_BYTES);
  const pixels = new Uint8Array(FEATURES);
  let checksum = 0;
  for (let row = 0; row < rows; row++) {
    const label = reader.next(pixels);
    labels[row] = label;
    checksum = withValue(checksum, label);
    for (let i = 0; i < FEATURES; i++) {
      const pixel = pixels[i] as number;
      checksum = withValue(checksum, pixel);
      features[row * FEATURES + i] = pixel / PIXEL_MAX;
    }
  }
  if (checksum >>> 0 !== view.getUint32(12)) return err({ kind: "wrong_checksum" });
  return ok({ rows, featureCount, classCount, features, labels });
}

function withValue(checksum: number, value: number): number {
  return Math.imul(checksum ^ value, 0x0100_0193) + 1;
}

/**
 * Splits the scanned digits into `trainRows` training rows and a held-out rest. The shuffle is fixed, so that accuracies are comparable across runs
 * and seeds. It is needed because the file is ordered by writer: holding out its last rows would test on unseen writers and cost
 * four points of accuracy. `augmented` has the training rows and the drawn ones.
 */
export function splitDigits(
  dataset: Dataset,
  trainRows = TRAIN_ROWS,
): { train: Dataset; heldOut: Dataset; augmented: Dataset } {
  assert(
    Number.isInteger(trainRows) && trainRows > 0 && trainRows < SCANNED_ROWS,
    "both parts of a split have rows",
  );
  const order = shuffledIndices(SCANNED_ROWS, createPrng("digits", "split"));
  const drawn = [...dataset.labels.keys()].slice(SCANNED_ROWS);
  return {
    train: takeRows(dataset, order.subarray(0, trainRows)),
    heldOut: takeRows(dataset, order.subarray(trainRows)),
    augmented: takeRows(dataset, [...order.subarray(0, trainRows), ...drawn]),
  };
}

// Decodes the digits written by `tools/generate/pack-digits.mjs`: a label, then 64 pixels, under an adaptive model conditioned on the same
// pixel in the previous sample of that digit and on the pixels above and to the left.
//
// It runs once, unoptimised, before the first render, so the inner loop allocates no objects.

const WIDTH = 8;
const PIXELS = WIDTH * WIDTH;
const SHADES = 5;
/** A number from 0 to 16 is one bit, whether it is above 0, and then four for how much. */
const REST_BITS = 4;
const NODES = 1 << REST_BITS;

class DigitsReader {
  readonly #bits: BitDecoder;
  readonly #ofLabel = new Expectation(1);
  readonly #ofPlace = new Expectation((NODES + 1) * PIXELS);
  readonly #ofNeighbours = new Expectation(PIXELS * SHADES * SHADES);

  constructor(bytes: Uint8Array, from: number) {
    this.#bits = new BitDecoder(bytes, from);
  }

  /** Writes the pixels of the next digit, 0 … 16 each, and returns its label. */
  next(pixels: Uint8Array): number {
    const label = this.#number(this.#ofLabel, 0, this.#ofLabel, 0);
    for (let i = 0; i < PIXELS; i++) {
      const left = i % WIDTH === 0 ? 0 : (pixels[i - 1] as number);
      const above = i < WIDTH ? 0 : (pixels[i - WIDTH] as number);
      const neighbours = (i * SHADES + shadeOf(left)) * SHADES + shadeOf(above);
      pixels[i] = this.#number(this.#ofPlace, label * PIXELS + i, this.#ofNeighbours, neighbours);
    }
    return label;
  }

  #number(one: Expectation, caseOfOne: number, other: Expectation, caseOfOther: number): number {
    const a = caseOfOne * NODES;
    const b = caseOfOther * NODES;
    if (this.#bit(one, a, other, b) === 0) return 0;
    let node = 1;
    for (let i = 0; i < REST_BITS; i++) node = 2 * node + this.#bit(one, a + node, other, b + node);
    return node - NODES + 1;
  }

  #bit(one: Expectation, a: number, other: Expectation, b: number): number {
    const bit = this.#bits.next((one.ones(a) + other.ones(b)) >> 1);
    one.learn(a, bit);
    if (other !== one) other.learn(b, bit);
    return bit;
  }
}

/** An adaptive probability model: how often a bit has been 1 in each context. */
class Expectation {
  readonly #all: Uint16Array;
  readonly #ones: Uint16Array;

  constructor(cases: number) {
    this.#all = new Uint16Array(cases * NODES);
    this.#ones = new Uint16Array(cases * NODES);
  }

  ones(at: number): number {
    const ones = this.#ones[at] as number;
    return Math.floor(((5 * ones + 2) * CERTAIN) / (5 * (this.#all[at] as number) + 4));
  }

  learn(at: number, bit: number): void {
    this.#all[at] = (this.#all[at] as number) + 1;
    if (bit === 1) this.#ones[at] = (this.#ones[at] as number) + 1;
  }
}

/** White, three greys, black. */
function shadeOf(pixel: number): number {
  if (pixel === 0) return 0;
  if (pixel < 6) return 1;
  if (pixel < 12) return 2;
  return pixel < 16 ? 3 : 4;
}
