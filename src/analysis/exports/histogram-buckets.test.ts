// Exported buckets against a direct count of the recorded values.

import fc from "fast-check";
import { expect, test } from "vitest";
import { EMPTY_HISTOGRAM, histogramOf } from "../../engine/numeric/index.ts";
import { bucketsOf } from "./histogram-buckets.ts";

const onOrNearEdge = fc
  .tuple(fc.integer({ min: -12, max: 22 }), fc.constantFrom(0.999, 1, 1.001))
  .map(([power, factor]) => 2 ** power * factor);
const value = fc.oneof(
  onOrNearEdge,
  fc.constant(0),
  fc.nat().map((us) => us / 1_000),
);

test.each([1, 1_000])(
  "with divisor %i, the bounds are fixed and each counts exactly the values <= it",
  (divisor) => {
    fc.assert(
      fc.property(fc.array(value, { maxLength: 40 }), (values) => {
        const { bounds, counts } = bucketsOf(histogramOf(values), divisor);
        expect(bounds).toEqual(bucketsOf(EMPTY_HISTOGRAM, divisor).bounds);
        const cumulative = counts.map((_, i) => counts.slice(0, i + 1).reduce((sum, count) => sum + count));
        const expected = bounds.map((bound) => values.filter((one) => one / divisor <= bound).length);
        expect(cumulative).toEqual([...expected, values.length]);
      }),
    );
  },
);
