/** Round values to try for a number, which the form and the command line fill in. */

interface NumberRange {
  /** The value that the run starts with. It is always among the suggestions. */
  readonly current: number;
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  readonly isWhole?: boolean | undefined;
}

export const SUGGESTED_MAX = 8;
/** A range whose ends differ by this factor is divided by ratios, not by differences. */
const WIDE_RATIO = 16;
/** Without a search range, the values stay within this factor of the current one. */
const NEAR_RATIO = 8;
const POWERS_OF_TWO = Array.from({ length: 31 }, (_, exponent) => 1 << exponent);
/** 1, 2, 5, 10, 20 … from a billionth on. */
const DECADES = Array.from({ length: 19 }, (_, i) => [1, 2, 5].map((m) => Number(`${m}e${i - 9}`))).flat();

/**
 * `isSearchRange`: the limits are those that somebody chose to search, so all of the range is of interest. The limits of a
 * parameter are only what is legal, and its far ends can make a run very slow.
 */
export function suggestedValues(range: NumberRange, isSearchRange: boolean): readonly number[] {
  const { current, isWhole = false } = range;
  const [low, high] = isSearchRange ? [range.min ?? current, range.max ?? current] : nearCurrent(range);
  const steps =
    low > 0 && high >= WIDE_RATIO * low ? byRatios(low, high, range) : byDifferences(low, high, isWhole);
  const others = steps.filter((value) => value !== current);
  return [current, ...thinned(others, SUGGESTED_MAX - 1)].sort((a, b) => a - b);
}

function nearCurrent({
  current,
  min = -Infinity,
  max = Infinity,
  isWhole,
}: NumberRange): readonly [number, number] {
  const reach = NEAR_RATIO * (Math.abs(current) || 1);
  if (max - min <= reach) return [min, max];
  if (current <= 0) return [Math.max(min, current < 0 ? -reach : 0), Math.min(max, reach)];
  const low = isWhole ? Math.ceil(current / NEAR_RATIO) : current / NEAR_RATIO;
  return [Math.max(min, low), Math.min(max, reach)];
}

/** Small counts double, and the widest gaps between them get a value of their own. */
function byRatios(low: number, high: number, { current, isWhole }: NumberRange): readonly number[] {
  const isInside = (value: number): boolean => value >= low && value <= high;
  if (!isWhole || high > 512) return DECADES.filter(isInside);
  const doubling = [...new Set([low, current, high, ...POWERS_OF_TWO.filter(isInside)])];
  const between = POWERS_OF_TWO.map((value) => 3 * value).filter(
    (one) => isInside(one) && !doubling.includes(one),
  );
  const room = Math.max(0, SUGGESTED_MAX - doubling.length);
  return [...doubling, ...between.toReversed().slice(0, room)].sort((a, b) => a - b);
}

function byDifferences(low: number, high: number, isWhole: boolean): readonly number[] {
  const step = DECADES.find((one) => (!isWhole || one >= 1) && (high - low) / one < SUGGESTED_MAX - 1);
  if (step === undefined) return [low, high];
  const first = Math.ceil(low / step);
  const multiples = Array.from({ length: SUGGESTED_MAX }, (_, i) =>
    Number(((first + i) * step).toPrecision(12)),
  );
  return [...new Set([low, ...multiples.filter((value) => value >= low && value <= high), high])];
}

/** Evenly spaced, with both ends. */
function thinned(values: readonly number[], count: number): readonly number[] {
  if (values.length <= count) return values;
  const gap = (values.length - 1) / (count - 1);
  return Array.from({ length: count }, (_, i) => values[Math.round(i * gap)] as number);
}
