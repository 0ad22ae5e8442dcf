/**
 * Histograms for gradient boosting: what `src/ml/boosting/accumulator.ts` does. A cell's gradient and mass are the two
 * lanes of one vector. The host lays out the memory and passes byte addresses.
 */

/** Bytes of a cell, as a shift. */
const CELL: usize = 4;
const STRIP_COLUMNS: usize = 16;

let rows: usize = 0;
let pairs: usize = 0;
let cells: usize = 0;
/** Room for 16 bins of each row that is being added. */
let strip: usize = 0;
/** Row after row, one byte for each column, and 16 spare bytes at the end. */
let bins: usize = 0;
let columns: usize = 0;
/** The address of each column's first cell. */
let starts: usize = 0;

export function placeHistogram(rowsAt: usize, pairsAt: usize, cellsAt: usize, stripAt: usize): void {
  strip = stripAt;
  rows = rowsAt;
  pairs = pairsAt;
  cells = cellsAt;
}

export function placeBins(binsAt: usize, columnCount: usize, startsAt: usize): void {
  bins = binsAt;
  columns = columnCount;
  starts = startsAt;
}

/**
 * Adds the first `count` rows, a strip of columns at a time. The rows of a deep node are scattered, and a loop that only copies their
 * bins waits for many cache misses at once, which makes the whole about three times as fast.
 */
export function addRows(count: usize): void {
  for (let first: usize = 0; first < columns; first += STRIP_COLUMNS) {
    for (let row: usize = 0; row < count; row++) {
      const from = bins + <usize>load<u32>(rows + (row << 2)) * columns + first;
      v128.store(strip + (row << 4), v128.load(from));
    }
    const end = min(first + STRIP_COLUMNS, columns);
    let column = first;
    for (; column + 4 <= end; column += 4) addFourColumns(column, strip + column - first, count << 4);
    for (; column < end; column++) addColumn(column, strip + column - first, count << 4);
  }
}

/** The cells of four columns fit the first-level cache. A row takes 16 bytes both in the strip and in the pairs. */
function addFourColumns(column: usize, from: usize, bytes: usize): void {
  const first = cellsOf(column);
  const second = cellsOf(column + 1);
  const third = cellsOf(column + 2);
  const fourth = cellsOf(column + 3);
  for (let at = from, pairAt = pairs, end = from + bytes; at < end; at += 16, pairAt += 16) {
    const pair = v128.load(pairAt);
    addTo(first, load<u8>(at), pair);
    addTo(second, load<u8>(at, 1), pair);
    addTo(third, load<u8>(at, 2), pair);
    addTo(fourth, load<u8>(at, 3), pair);
  }
}

function addColumn(column: usize, from: usize, bytes: usize): void {
  const first = cellsOf(column);
  for (let at: usize = 0; at < bytes; at += 16) addTo(first, load<u8>(from + at), v128.load(pairs + at));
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

function cellsOf(column: usize): usize {
  return <usize>load<u32>(starts + (column << 2));
}

function addTo(first: usize, bin: u8, pair: v128): void {
  const cell = first + ((<usize>bin) << CELL);
  v128.store(cell, f64x2.add(v128.load(cell), pair));
}
