// Runs a benchmark on both versions in alternating pairs, and judges its figures.
import { measurePairs } from "../../commands/measuring/pairs.ts";
import { medianOf, spreadOf } from "../../commands/measuring/statistics.ts";
import { printTable } from "../../commands/measuring/table.ts";

/**
 * A ratio is this version's value divided by the other's. `max` limits this version's value itself, and
 * `moreMax` its excess over the other's. With `otherKey`, it is compared with that figure of the other version.
 *
 * @typedef {{ key: string, title: string, part?: string, otherKey?: string, moreMax?: number, ratioMin?: number, ratioMax?: number, max?: number }} Figure
 * @typedef {Record<string, number>} Sample one run's figures, by their keys
 * @typedef {object} Order
 * @property {ReadonlySet<string | undefined>} parts those that are wanted
 * @property {number} length the share of its full length that a run has
 * @property {boolean} isFirstOwn true in this version's first run, which also takes the slow figures that have no ratio
 * @typedef {object} Benchmark
 * @property {string} id
 * @property {string} title
 * @property {"page" | "package"} needs
 * @property {boolean} [isOwnOnly] the other version has no such run, so this one runs once, alone
 * @property {boolean} [isOptional] it runs only when it is named
 * @property {readonly Figure[]} figures
 * @property {(side: import("./sides.mjs").Side, order: Order) => Promise<Sample>} measure
 */

/**
 * Prints each run's figures on standard error, and then the table. Resolves to whether all goals hold.
 *
 * @param {Benchmark} benchmark
 * @param {{ own: import("./sides.mjs").Side, other?: import("./sides.mjs").Side }} sides
 * @param {{ pairs: number, length: number }} options
 */
export async function runBenchmark(
  { id, title, figures, isOwnOnly, measure },
  { own, other },
  { pairs, length },
) {
  const parts = new Set(figures.map(({ part }) => part));
  const on = (/** @type {import("./sides.mjs").Side} */ side) => async (/** @type {number} */ index) => {
    const sample = await measure(side, { parts, length, isFirstOwn: side === own && index === 0 });
    const values = Object.entries(sample).map(([key, value]) => `${key} ${numberText(value)}`);
    console.error(`${id} ${index + 1}, ${side === own ? "this" : "other"}: ${values.join(", ")}`);
    return sample;
  };
  const isPaired = other !== undefined && !isOwnOnly;
  /** @type {readonly (readonly [Sample, Sample])[]} */
  const samples = isPaired ? await measurePairs(pairs, on(other), on(own)) : [[{}, await on(own)(0)]];
  const rows = figures.map((figure) => rowOf(figure, samples));
  const method = isPaired
    ? `Medians of ${pairs} alternating ${pairs === 1 ? "pair" : "pairs"}.`
    : "One run of this version.";
  const caveat = length === 1 ? "" : ` The runs have ${length} of their length, so the goals do not apply.`;
  console.log(`\n## ${id}: ${title}\n\n${method}${caveat}\n`);
  printTable(rows);
  console.log();
  return rows.every(({ verdict }) => verdict !== "MISS");
}

/**
 * A figure that has a goal and no value is a miss.
 *
 * @param {Figure} figure
 * @param {readonly (readonly [other: Sample, own: Sample])[]} pairs
 */
export function rowOf({ key, otherKey = key, title, moreMax, ratioMin, ratioMax, max }, pairs) {
  const others = pairs.flatMap(([other]) => other[otherKey] ?? []);
  const own = medianOf(pairs.flatMap(([, one]) => one[key] ?? []));
  const ratios = pairs.map(([other, one]) => (one[key] ?? Number.NaN) / (other[otherKey] ?? Number.NaN));
  const { median, low, high } = spreadOf(ratios);
  const goals = [
    ...(ratioMin === undefined ? [] : [{ text: `ratio ≥ ${ratioMin}`, holds: median >= ratioMin }]),
    ...(ratioMax === undefined ? [] : [{ text: `ratio ≤ ${ratioMax}`, holds: median <= ratioMax }]),
    ...(moreMax === undefined
      ? []
      : [{ text: `≤ ${moreMax} more`, holds: own - medianOf(others) <= moreMax }]),
    ...(max === undefined ? [] : [{ text: `≤ ${max}`, holds: own <= max }]),
  ];
  const range = pairs.length > 1 ? ` (${numberText(low)} to ${numberText(high)})` : "";
  return {
    figure: title,
    ...(others.length > 0 && { other: numberText(medianOf(others)) }),
    this: numberText(own),
    ...(others.length > 0 && { ratio: numberText(median) + range }),
    goal: goals.map(({ text }) => text).join(", "),
    verdict: goals.length === 0 ? "" : goals.every(({ holds }) => holds) ? "pass" : "MISS",
  };
}

/** For a run that the other version does not have. @type {(figures: readonly Figure[]) => Figure[]} */
export function withoutComparison(figures) {
  return figures.map(({ ratioMin: _min, ratioMax: _max, moreMax: _more, ...figure }) => figure);
}

/** @param {number} value */
function numberText(value) {
  if (Number.isNaN(value)) return "none";
  return String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}
