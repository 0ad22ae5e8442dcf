/** Suggests round values for a numeric factor of a sweep. The form and the command line use them as defaults. */

interface NumberRange {
  /** The value that the run starts with. It is always among the suggestions. */
  readonly current: number;
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  readonly isWhole?: boolean | undefined;
}

export const SUGGESTED_MAX = 8;
/** A range whose ends differ by at least this factor gets logarithmic steps instead of linear ones. */
const WIDE_RATIO = 16;
/** Without a search range, the values stay within this factor of the current one. */
const NEAR_RATIO = 8;
const POWERS_OF_TWO = Array.from({ length: 31 }, (_, exponent) => 1 << exponent);
/** The series 1, 2, 5, 10, 20 …, starting at 1e-9. */
const DECADES = Array.from({ length: 19 }, (_, i) => [1, 2, 5].map((m) => Number(`${m}e${i - 9}`))).flat();

/**
 * Returns the values to try, in ascending order. With `isSearchRange`, somebody chose the limits as a search range, so the values
 * span all of it. Otherwise the limits only say what is legal, and the values stay near the current one, because extreme ones can
 * make a run very slow.
 */
export function suggestedValues(range: NumberRange, isSearchRange: boolean): readonly number[] {
  const { current, isWhole = false } = range;
  const [low, high] = isSearchRange ? [range.min ?? current, range.max ?? current] : nearCurrent(range);
  const steps =
    low > 0 && high >= WIDE_RATIO * low ? byRatios(low, high, range) : byDifferences(low, high, isWhole);
  const others = steps.filter((value) => value !== current);
  return [current, ...thinned(others, SUGGESTED_MAX - 1)].sort((a, b) => a - b);
}

/** A round value near the middle of a gap, on a logarithmic scale if both ends are positive; undefined if the gap has no value. */
export function pickValueBetween(
  low: number,
  high: number,
  { isWhole }: Pick<NumberRange, "isWhole">,
): number | undefined {
  const middle = low > 0 ? Math.sqrt(low * high) : (low + high) / 2;
  const tolerance = Math.min(middle - low, high - middle) / 3;
  const rounded = [1, 2, 3, 6].map((digits) => Number(middle.toPrecision(digits)));
  const value = rounded.find((one) => Math.abs(one - middle) <= tolerance) ?? middle;
  const picked = isWhole ? Math.round(value) : value;
  return picked > low && picked < high ? picked : undefined;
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

/** Logarithmic steps. A range of small integers gets the powers of two, and midpoints in the widest gaps if there is room. */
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

/** Picks at most `count` evenly spaced values, including the first and the last. */
function thinned(values: readonly number[], count: number): readonly number[] {
  if (values.length <= count) return values;
  const gap = (values.length - 1) / (count - 1);
  return Array.from({ length: count }, (_, i) => values[Math.round(i * gap)] as number);
}
