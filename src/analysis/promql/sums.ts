/**
 * Sums and means, rounded as each version of Prometheus rounds them. The last bit decides whether the mean of 0.2 and 0.4
 * is above a threshold of 0.3. Across series, it also depends on their order, which Prometheus does not define.
 */

import type { PrometheusVersion } from "./version.ts";

/** Neumaier's summation: the rounded total, and what rounding lost. A term may depend on the total so far. */
function compensated(
  values: readonly number[],
  termOf: (value: number, total: number, count: number) => number = (value) => value,
): readonly [total: number, lost: number] {
  let [total, lost, count] = [0, 0, 0];
  for (const value of values) {
    const term = termOf(value, total, ++count);
    const next = total + term;
    lost += Math.abs(total) >= Math.abs(term) ? total - next + term : term - next + total;
    total = next;
  }
  return [total, Number.isFinite(total) ? lost : 0];
}

export function compensatedSum(values: readonly number[]): number {
  const [total, lost] = compensated(values);
  return total + lost;
}

export function sumOfSeries(values: readonly number[], version: PrometheusVersion): number {
  return version === 2 ? compensated(values)[0] : compensatedSum(values);
}

/** Prometheus 2 keeps a running mean; Prometheus 3 divides the sum. */
function mean(values: readonly number[], version: PrometheusVersion): readonly [mean: number, lost: number] {
  if (version === 2 && values.every(Number.isFinite))
    return compensated(values, (value, total, count) => value / count - total / count);
  const [total, lost] = compensated(values);
  return [total / values.length, lost / values.length];
}

export function meanOverTime(values: readonly number[], version: PrometheusVersion): number {
  const [rounded, lost] = mean(values, version);
  return rounded + lost;
}

export function meanOfSeries(values: readonly number[], version: PrometheusVersion): number {
  return version === 2 ? mean(values, version)[0] : compensatedSum(values) / values.length;
}
