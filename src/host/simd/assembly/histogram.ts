/**
 * Histograms for gradient boosting: what `src/platform/mabeam/boosting/accumulator.ts` does. A cell's gradient and mass are the two
 * lanes of one vector. The host lays out the memory and passes byte addresses.
 */

const CELL: usize = 4;

let rows: usize = 0;
let pairs: usize = 0;
let cells: usize = 0;
/** Row after row, one byte for each column. */
let bins: usize = 0;
let columns: usize = 0;
/** The first cell of each column. */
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

/** Adds the first `count` rows, four columns at a time, whose cells fit the first-level cache. It overwrites the row numbers. */
export function addRows(count: usize): void {
  const end = rows + (count << 2);
  for (let at = rows; at < end; at += 4) store<u32>(at, <u32>(bins + <usize>load<u32>(at) * columns));
  let column: usize = 0;
  for (; column + 4 <= columns; column += 4) {
    const first = cellsOf(column);
    const second = cellsOf(column + 1);
    const third = cellsOf(column + 2);
    const fourth = cellsOf(column + 3);
    for (let at = rows, from = pairs; at < end; at += 4, from += 16) {
      const four = <usize>load<u32>(<usize>load<u32>(at) + column);
      const pair = v128.load(from);
      addTo(first + ((four & 255) << CELL), pair);
      addTo(second + (((four >> 8) & 255) << CELL), pair);
      addTo(third + (((four >> 16) & 255) << CELL), pair);
      addTo(fourth + ((four >> 24) << CELL), pair);
    }
  }
  for (; column < columns; column++) {
    const first = cellsOf(column);
    for (let at = rows, from = pairs; at < end; at += 4, from += 16)
      addTo(first + ((<usize>load<u8>(<usize>load<u32>(at) + column)) << CELL), v128.load(from));
  }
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
  return cells + ((<usize>load<u32>(starts + (column << 2))) << CELL);
}

function addTo(cell: usize, pair: v128): void {
  v128.store(cell, f64x2.add(v128.load(cell), pair));
}
