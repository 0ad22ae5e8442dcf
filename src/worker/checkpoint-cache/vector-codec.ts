/**
 * Lossless delta coding of vectors. A checkpoint holds many versions of one model (in agents, replicas, disks and messages),
 * whose numbers share their leading bits, and optimiser state that is half zeros. This halves them.
 *
 * Each 32-bit word is stored as its zigzag-coded difference from the word of a base vector, in 0, 2, 3 or 4 bytes. The
 * two-bit size codes of all words come first.
 */

const SIZES = Int32Array.of(0, 2, 3, 4);
const MASKS = Int32Array.of(0, 0xffff, 0xff_ffff, -1);
/** The size code of a delta, by its leading zeros. A lookup is faster than comparisons whose outcome cannot be predicted. */
const CODES = Uint8Array.from({ length: 33 }, (_, zeros) =>
  zeros === 32 ? 0 : Math.max(1, 3 - (zeros >> 3)),
);
/** A base is chosen by this many words. */
const PROBES = 48;

/** Undefined if the vector does not consist of aligned words. */
export function wordsOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Int32Array | undefined {
  return (byteOffset | byteLength) % 4 === 0 ? new Int32Array(buffer, byteOffset, byteLength / 4) : undefined;
}

function deltaAt(words: Int32Array, base: Int32Array, i: number): number {
  const difference = ((words[i] as number) - (base[i] as number)) | 0;
  return (difference << 1) ^ (difference >> 31);
}

function sizeCodeOf(delta: number): number {
  return CODES[Math.clz32(delta)] as number;
}

/** The index of the candidate that is estimated to give the fewest bytes, or -1 if none beats a base of zeros. */
export function bestBase(words: Int32Array, candidates: readonly Int32Array[]): number {
  // An odd stride does not stay in one column of a matrix.
  const stride = Math.floor(words.length / PROBES) | 1;
  let best = -1;
  let fewest = 0;
  for (let i = 0; i < words.length; i += stride) if (words[i] !== 0) fewest += 4;
  for (const [index, base] of candidates.entries()) {
    let bytes = 0;
    for (let i = 0; i < words.length && bytes < fewest; i += stride)
      bytes += SIZES[sizeCodeOf(deltaAt(words, base, i))] as number;
    if (bytes < fewest) [best, fewest] = [index, bytes];
  }
  return best;
}

/** Without a base, against zeros. */
export function packWords(words: Int32Array, base: Int32Array = new Int32Array(words.length)): Uint8Array {
  let at = Math.ceil(words.length / 4);
  // Whole words are written and read, so the last needs room for four bytes.
  const bytes = new Uint8Array(at + 4 * words.length + 4);
  const view = new DataView(bytes.buffer);
  for (let i = 0; i < words.length; i++) {
    const delta = deltaAt(words, base, i);
    const code = sizeCodeOf(delta);
    bytes[i >> 2] = (bytes[i >> 2] as number) | (code << (2 * (i & 3)));
    view.setInt32(at, delta, true);
    at += SIZES[code] as number;
  }
  return bytes.subarray(0, at + 4);
}

export function unpackWords(bytes: Uint8Array, count: number, base?: Int32Array): Int32Array<ArrayBuffer> {
  const words = base === undefined ? new Int32Array(count) : base.slice();
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = Math.ceil(count / 4);
  for (let i = 0; i < count; i++) {
    const code = ((bytes[i >> 2] as number) >> (2 * (i & 3))) & 3;
    const delta = view.getInt32(at, true) & (MASKS[code] as number);
    words[i] = (words[i] as number) + ((delta >>> 1) ^ -(delta & 1));
    at += SIZES[code] as number;
  }
  return words;
}
