// Exported buckets against a direct count of the recorded values.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EMPTY_HISTOGRAM } from "#beam/numeric/index.ts";
import { mergeMetrics } from "#foundation/telemetry/index.ts";
import { fedSeries } from "#foundation/telemetry/series.ts";
import { bucketsOf } from "./histogram-buckets.ts";

const onOrNearEdge = fc
  .tuple(fc.integer({ min: -12, max: 22 }), fc.constantFrom(0.999, 1, 1.001))
  .map(([power, factor]) => 2 ** power * factor);
const value = fc.oneof(
  onOrNearEdge,
  fc.constant(0),
  fc.nat().map((us) => us / 1_000),
);

/** The values recorded on two nodes in turn, and merged. */
function recorded(values: number[]) {
  const nodes = [undefined, undefined];
  for (const [i, one] of values.entries())
    nodes[i % 2] = fedSeries({ id: "m", kind: "histogram" }, {}, nodes[i % 2], [one, 0]);
  return mergeMetrics(nodes.map((series) => (series ? [{ ...series, id: "m" }] : [])))[0];
}

test("a value on a bound belongs to that bound's bucket, and the next double does not", () => {
  const { histogram, powersOfTwo } = recorded([256, 256, 256, 256.00000000000006]);
  const { bounds, counts } = bucketsOf(histogram, powersOfTwo, 1_000);
  expect([0.128, 0.256, 0.512].map((bound) => counts[bounds.indexOf(bound)])).toEqual([0, 3, 1]);
});

test.each([1, 1_000])(
  "with divisor %i, the bounds are fixed and each counts exactly the values <= it",
  async (divisor) => {
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 40 }), (values) => {
        const { histogram, powersOfTwo } = recorded(values);
        const { bounds, counts } = bucketsOf(histogram, powersOfTwo, divisor);
        expect(bounds).toEqual(bucketsOf(EMPTY_HISTOGRAM, undefined, divisor).bounds);
        const cumulative = counts.map((_, i) => counts.slice(0, i + 1).reduce((sum, count) => sum + count));
        const expected = bounds.map((bound) => values.filter((one) => one / divisor <= bound).length);
        expect(cumulative).toEqual([...expected, values.length]);
      }),
    );
  },
);
