/** Histograms for tests. */
import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "#beam/numeric/histogram.ts";

/** Histogram of a list. */
export function histogramOf(values: ArrayLike<number>): Histogram {
  let histogram = EMPTY_HISTOGRAM;
  for (let i = 0; i < values.length; i++) histogram = recordValue(histogram, values[i] as number);
  return histogram;
}
