// A picture lays itself out for its measured size, which only a browser knows. So it is rendered for a grid of sizes, and
// the visitor's browser interpolates the numbers in its markup (show.js).

/** The grid in pixels. It is densest where a phone's and a laptop's pictures lie. Each further line adds to the first load. */
export const WIDTHS = [290, 340, 390, 500, 660, 860, 1400];
export const HEIGHTS = [130, 260, 330, 400, 500, 650, 900];

const NUMBER = /(-?\d+(?:\.\d+)?(?:e-?\d+)?)/;

/**
 * Samples with the same markup apart from numbers share a template, which has a gap for each number that differs.
 *
 * @param {readonly string[]} samples markup for each size of the grid, row by row
 * @param {number} columns of the grid
 * @returns {import("./show.js").Part}
 */
export function fittedPart(samples, columns) {
  const split = samples.map((html) => html.split(NUMBER));
  const shapes = split.map((pieces) => pieces.filter((_, at) => at % 2 === 0).join("\0"));
  const known = [...new Set(shapes)];
  /** @type {(a: number, b: number) => number} */
  const apart = (a, b) =>
    Math.hypot((a % columns) - (b % columns), Math.floor(a / columns) - Math.floor(b / columns));
  const templates = known.map((shape) => {
    const own = [...shapes.keys()].filter((cell) => shapes[cell] === shape);
    // Where the markup has another shape, the nearest sample of this one stands in.
    const nearest = shapes.map((_, cell) => own.toSorted((a, b) => apart(a, cell) - apart(b, cell))[0] ?? 0);
    return templateOf(
      nearest.map((cell) => split[cell] ?? []),
      columns,
    );
  });
  return { templates, templateAt: shapes.map((shape) => known.indexOf(shape)) };
}

/**
 * @param {readonly (readonly string[])[]} grid for each size, texts and numbers in turn
 * @param {number} columns
 * @returns {import("./show.js").Template}
 */
function templateOf(grid, columns) {
  const texts = [""];
  const steps = [];
  for (const [at, piece] of (grid[0] ?? []).entries()) {
    if (grid.every((pieces) => pieces[at] === piece)) {
      texts[texts.length - 1] += /^-?\d+\.\d{4,}/.test(piece) ? Number(piece).toFixed(3) : piece;
      continue;
    }
    texts.push("");
    steps.push(
      stepsOf(
        grid.map((pieces) => Number(pieces[at])),
        columns,
      ),
    );
  }
  return { texts, steps };
}

/**
 * What each value adds to its neighbours to the left and above. These differences are mostly 0, which compresses well.
 * Trailing zeros are left out, since the browser has to parse every number before its first paint.
 *
 * @param {readonly number[]} values
 * @param {number} columns
 */
function stepsOf(values, columns) {
  // Whole pixels, but a number that stays small may be a scale or a share.
  const scale = values.every((value) => Math.abs(value) < 2) ? 100 : 1;
  const at = (/** @type {number} */ cell) => Math.round(scale * (values[cell] ?? 0));
  const down = (/** @type {number} */ cell) => at(cell) - at(cell - columns);
  const steps = values.map((_, cell) => (down(cell) - (cell % columns === 0 ? 0 : down(cell - 1))) / scale);
  return steps.slice(0, steps.findLastIndex((step) => step !== 0) + 1);
}
