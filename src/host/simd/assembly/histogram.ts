/**
 * Histograms for gradient boosting: what `src/platform/mabeam/boosting/accumulator.ts` does. A cell's gradient and mass are the two
 * lanes of one vector. The host lays out the memory and passes byte addresses.
 */

/** Bytes of a cell, as a shift. */
const CELL: usize = 4;
const BLOCK_COLUMNS: usize = 64;

let rows: usize = 0;
let pairs: usize = 0;
let cells: usize = 0;
/** Row after row, one byte for each column. */
let bins: usize = 0;
let columns: usize = 0;
/** The address of each column's first cell. */
let starts: usize = 0;

export function placeHistogram(rowsAt: usize, pairsAt: usize, cellsAt: usize): void {
  rows = rowsAt;
  pairs = pairsAt;
  cells = cellsAt;
}

export function placeBins(binsAt: usize, columnCount: usize, startsAt: usize): void {
  bins = binsAt;
  columns = columnCount;
  starts = startsAt;
}

/** Adds the first `count` rows, in passes over as many columns as have their cells in the processor's cache. */
export function addRows(count: usize): void {
  const end = rows + (count << 2);
  for (let first: usize = 0; first < columns; first += BLOCK_COLUMNS) {
    const width = min(BLOCK_COLUMNS, columns - first);
    for (let at = rows, from = pairs; at < end; at += 4, from += 16)
      addRow(bins + <usize>load<u32>(at) * columns + first, width, starts + (first << 2), v128.load(from));
  }
}

function addRow(row: usize, width: usize, firstStart: usize, pair: v128): void {
  const end = row + width;
  let at = row;
  let start = firstStart;
  for (; at + 4 <= end; at += 4, start += 16) {
    addTo(<usize>load<u32>(start), load<u8>(at), pair);
    addTo(<usize>load<u32>(start, 4), load<u8>(at, 1), pair);
    addTo(<usize>load<u32>(start, 8), load<u8>(at, 2), pair);
    addTo(<usize>load<u32>(start, 12), load<u8>(at, 3), pair);
  }
  for (; at < end; at++, start += 4) addTo(<usize>load<u32>(start), load<u8>(at), pair);
}

/** Moves the cells that hold rows to `sums`, marks them in the `words` words of `mask`, and returns their number. */
export function drainCells(mask: usize, words: usize, sums: usize): usize {
  const zero = f64x2.splat(0);
  let to = sums;
  let at = cells;
  for (let word: usize = 0; word < words; word++) {
    let bits: u32 = 0;
    for (let bit: u32 = 0; bit < 32; bit++, at += 16) {
      const isFilled = <u32>(load<u64>(at, 8) !== 0);
      v128.store(to, v128.load(at));
      v128.store(at, zero);
      bits |= isFilled << bit;
      to += (<usize>isFilled) << CELL;
    }
    store<u32>(mask + (word << 2), bits);
  }
  return (to - sums) >> CELL;
}

function addTo(first: usize, bin: u8, pair: v128): void {
  const cell = first + ((<usize>bin) << CELL);
  v128.store(cell, f64x2.add(v128.load(cell), pair));
}
