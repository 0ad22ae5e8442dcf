/**
 * Sums the histograms of gradient boosting in WebAssembly, with the same bits as the plain code.
 *
 * Each binned frame gets an instance of its own, so its memory is sized once and is freed with the frame.
 */

import { type Accumulator, type BinnedFrame, CHUNK_ROWS, maskWordsOf } from "../boosting/index.ts";

/** What `assembly/histogram.ts` exports. Addresses are in bytes. */
interface HistogramCode {
  readonly memory: WebAssembly.Memory;
  placeHistogram(rows: number, pairs: number, cells: number, strip: number): void;
  placeBins(bins: number, columns: number, starts: number): void;
  addRows(count: number): void;
  drainCells(mask: number, words: number, sums: number): number;
}

const PAGE_BYTES = 65_536;
const PAIR_BYTES = 16;
const STRIP_BYTES = 16;
/** Rows are transposed in blocks that stay in the processor's cache. */
const BLOCK_ROWS = 512;

/** Undefined when the engine has no memory left for another instance. */
export function simdAccumulator(instantiate: () => unknown, binned: BinnedFrame): Accumulator | undefined {
  try {
    return layOut(instantiate() as HistogramCode, binned);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function layOut(code: HistogramCode, binned: BinnedFrame): Accumulator {
  const { rows, features, starts } = binned;
  const words = maskWordsOf(binned);
  // The module's own data lies in the pages that it starts with.
  const pairsAt = code.memory.buffer.byteLength;
  const stripAt = pairsAt + CHUNK_ROWS * PAIR_BYTES;
  const cellsAt = stripAt + CHUNK_ROWS * STRIP_BYTES;
  const sumsAt = cellsAt + 32 * words * PAIR_BYTES;
  const rowsAt = sumsAt + 32 * words * PAIR_BYTES;
  const maskAt = rowsAt + 4 * CHUNK_ROWS;
  const startsAt = maskAt + 4 * words;
  const binsAt = startsAt + starts.byteLength;
  code.memory.grow(Math.ceil((binsAt + rows * features.length + STRIP_BYTES - pairsAt) / PAGE_BYTES));
  const { buffer } = code.memory;
  new Int32Array(buffer, startsAt, starts.length).set(starts.map((cell) => cellsAt + cell * PAIR_BYTES));
  transpose(binned, new Uint8Array(buffer, binsAt));
  code.placeHistogram(rowsAt, pairsAt, cellsAt, stripAt);
  code.placeBins(binsAt, features.length, startsAt);
  return {
    rows: new Int32Array(buffer, rowsAt, CHUNK_ROWS),
    pairs: new Float64Array(buffer, pairsAt, 2 * CHUNK_ROWS),
    mask: new Int32Array(buffer, maskAt, words),
    sums: new Float64Array(buffer, sumsAt, 64 * words),
    add: code.addRows,
    drain: () => code.drainCells(maskAt, words, sumsAt),
  };
}

/** Row by row, a deep node reads one cache line for each of its scattered rows, instead of one for each value. */
function transpose({ rows, features }: BinnedFrame, to: Uint8Array): void {
  const columns = features.length;
  for (let first = 0; first < rows; first += BLOCK_ROWS) {
    const end = Math.min(rows, first + BLOCK_ROWS);
    features.forEach(({ bins }, column) => {
      for (let row = first; row < end; row++) to[row * columns + column] = bins[row] as number;
    });
  }
}
