// Packs the handwritten digits into the small binary file that the page loads.
//
//   node tools/generate/pack-digits.mjs [PATH/TO/digits.csv.gz]
//
// Input: gzipped CSV, 64 integers 0–16 (8×8 grey values, row by row) and the label per line. Without it, the scanned digits
// of the present file stay. The rows of drawn-digits.mjs follow them.
// Output: src/ml/learning/data/digits.bin, the same bytes for the same input. The format is specified and read by
// src/ml/learning/digits-format.ts and digits-format.ts: what is expected there must be expected here, number by number.
import { readFileSync, writeFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { decodeDigits } from "../../src/ml/learning/index.ts";
import { drawnRows } from "./drawn-digits.mjs";

const WIDTH = 8;
const PIXELS = WIDTH * WIDTH;
const PIXEL_MAX = 16;
const REST_BITS = 4;
const NODES = 1 << REST_BITS;
const CLASSES = 10;
const SCANNED_ROWS = 1797;
const SHADES = 5;
const VERSION = 2;
const HEADER_BYTES = 16;
const CERTAIN = 0x1_0000;
const DOUBT = 32;
const OUTPUT = new URL("../../src/ml/learning/data/digits.bin", import.meta.url);

const input = process.argv[2];
const scanned =
  input === undefined ? presentRows() : parseRows(gunzipSync(readFileSync(input)).toString("utf8"));
if (scanned.length !== SCANNED_ROWS) throw new Error(`${scanned.length} digits instead of ${SCANNED_ROWS}`);
const rows = [...scanned, ...drawnRows()];
const packed = pack(rows);
writeFileSync(OUTPUT, packed);
console.log(`digits.bin: ${rows.length} rows, ${packed.length} bytes`);

/** @returns {Row[]} */
function presentRows() {
  const decoded = decodeDigits(new Uint8Array(readFileSync(OUTPUT)));
  if (!decoded.ok) throw new Error(`digits.bin is damaged (${decoded.error.kind}); give the CSV file`);
  const { features, labels } = decoded.value;
  return Array.from(labels.subarray(0, SCANNED_ROWS), (label, row) => ({
    label,
    pixels: Array.from(features.subarray(row * PIXELS, (row + 1) * PIXELS), (value) => value * PIXEL_MAX),
  }));
}

/**
 * Lines of the CSV as integers, each checked.
 *
 * @param {string} text
 * @returns {Row[]}
 */
function parseRows(text) {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  return lines.map((line, at) => {
    const values = line.split(",").map(Number);
    const pixels = values.slice(0, PIXELS);
    const label = values[PIXELS];
    const isInRange = (/** @type {number | undefined} */ value, /** @type {number} */ max) =>
      value !== undefined && Number.isInteger(value) && value >= 0 && value <= max;
    if (values.length !== PIXELS + 1) throw new Error(`line ${at + 1}: ${values.length} columns`);
    if (!pixels.every((pixel) => isInRange(pixel, PIXEL_MAX)))
      throw new Error(`line ${at + 1}: pixel out of range`);
    if (label === undefined || !isInRange(label, CLASSES - 1))
      throw new Error(`line ${at + 1}: label out of range`);
    return { pixels, label };
  });
}

/**
 * @typedef {{ readonly pixels: readonly number[], readonly label: number }} Row
 *
 * @param {readonly Row[]} rows
 * @returns {Buffer}
 */
function pack(rows) {
  const header = Buffer.alloc(HEADER_BYTES);
  header.write("MLDG", 0, "latin1");
  header.writeUInt8(VERSION, 4);
  header.writeUInt8(CLASSES, 5);
  header.writeUInt16BE(PIXELS, 6);
  header.writeUInt32BE(rows.length, 8);
  const values = rows.flatMap(({ pixels, label }) => [label, ...pixels]);
  const checksum = values.reduce((sum, value) => Math.imul(sum ^ value, 0x0100_0193) + 1, 0);
  header.writeUInt32BE(checksum >>> 0, 12);
  const coder = bitEncoder();
  const [ofLabel, ofPlace, ofNeighbours] = [expectation(), expectation(), expectation()];
  for (const { pixels, label } of rows) {
    writeNumber(coder, label, [[ofLabel, 0]]);
    pixels.forEach((pixel, i) => {
      const left = i % WIDTH === 0 ? 0 : (pixels[i - 1] ?? 0);
      const above = pixels[i - WIDTH] ?? 0;
      const neighbours = (i * SHADES + shadeOf(left)) * SHADES + shadeOf(above);
      writeNumber(coder, pixel, [
        [ofPlace, label * PIXELS + i],
        [ofNeighbours, neighbours],
      ]);
    });
  }
  return Buffer.concat([header, coder.end()]);
}

/**
 * Encodes one bit for whether the value is above 0 and, if so, four bits for its size.
 *
 * @param {ReturnType<typeof bitEncoder>} coder
 * @param {number} value 0 … 16
 * @param {readonly (readonly [ReturnType<typeof expectation>, number])[]} cases the models, each with its context
 */
function writeNumber(coder, value, cases) {
  const write = (/** @type {number} */ node, /** @type {number} */ bit) => {
    const ones = cases.reduce((sum, [of, at]) => sum + of.ones(at * NODES + node), 0);
    coder.write(bit, Math.floor(ones / cases.length));
    for (const [of, at] of cases) of.learn(at * NODES + node, bit);
  };
  write(0, value === 0 ? 0 : 1);
  if (value === 0) return;
  let node = 1;
  for (let i = REST_BITS - 1; i >= 0; i--) {
    const bit = ((value - 1) >> i) & 1;
    write(node, bit);
    node = 2 * node + bit;
  }
}

/** An adaptive model: how often a bit has been 1 in each context. */
function expectation() {
  /** @type {Map<number, [number, number]>} */
  const counts = new Map();
  const of = (/** @type {number} */ at) => counts.get(at) ?? [0, 0];
  return {
    ones(/** @type {number} */ at) {
      const [zeros, ones] = of(at);
      return Math.floor(((5 * ones + 2) * CERTAIN) / (5 * (zeros + ones) + 4));
    },
    learn(/** @type {number} */ at, /** @type {number} */ bit) {
      const [zeros, ones] = of(at);
      counts.set(at, bit === 1 ? [zeros, ones + 1] : [zeros + 1, ones]);
    },
  };
}

/** Arithmetic coding: a bit that was expected costs next to nothing. */
function bitEncoder() {
  /** @type {number[]} */
  const bytes = [];
  let low = 0;
  let high = 0xffff_ffff;
  return {
    write(/** @type {number} */ bit, /** @type {number} */ ones) {
      const share = Math.min(CERTAIN - DOUBT, Math.max(DOUBT, ones));
      const middle = low + Math.floor(((high - low) * share) / CERTAIN);
      if (bit === 1) high = middle;
      else low = middle + 1;
      while (((low ^ high) & 0xff00_0000) === 0) {
        bytes.push(high >>> 24);
        low = (low << 8) >>> 0;
        high = ((high << 8) | 0xff) >>> 0;
      }
    },
    /** Any value between `low` and `high` ends the stream; the reader pads missing bytes with zeros. */
    end: () => Buffer.from([...bytes, high >>> 24]),
  };
}

/** White, three greys, black. */
function shadeOf(/** @type {number} */ pixel) {
  if (pixel === 0) return 0;
  if (pixel < 6) return 1;
  if (pixel < 12) return 2;
  return pixel < 16 ? 3 : 4;
}
