import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { meanOfHistogram, quantileOfHistogram } from "#beam/numeric/index.ts";
import { histogramOf } from "#testing/testkit/histogram-of.ts";
import type { AlertRule, Measure } from "./rule.ts";
import { nothingBy, readWindow, type Total, together, withinWindow } from "./watch.ts";

const ruleOf = (measure: Measure): AlertRule => ({
  id: "r",
  title: "values",
  metric: "m",
  measure,
  unit: "",
  over: "all",
  windowUs: 3 * SECOND_US,
  when: "above",
  threshold: 1,
  forUs: 0,
  slackPercent: 0,
});

/** The cumulative totals after each second, given each second's values. */
function totals(seconds: readonly (readonly number[])[]): readonly Total[] {
  return seconds.map((_, i): Total => {
    const values = seconds.slice(0, i + 1).flat();
    const histogram = histogramOf(values);
    return { atUs: (i + 1) * SECOND_US, value: 0, count: values.length, histogram };
  });
}

function windowOf(all: readonly Total[], windowUs: number): readonly Total[] {
  return all.reduce<readonly Total[]>((past, now) => withinWindow(past, now, windowUs), [nothingBy(0)]);
}

const values = fc.array(fc.integer({ min: 0, max: 5_000 }), { maxLength: 6 });

describe("a window", () => {
  test("reads as if only its own values had ever come", async () => {
    await fc.assert(
      fc.property(fc.array(values, { minLength: 3, maxLength: 8 }), (seconds) => {
        const past = windowOf(totals(seconds), 3 * SECOND_US);
        const inside = seconds.slice(-3).flat();
        const fresh = histogramOf(inside);
        expect(past).toHaveLength(4);
        expect(readWindow(ruleOf("rate"), past)).toBeCloseTo(inside.length / 3);
        const [mean, p99] = [readWindow(ruleOf("mean"), past), readWindow(ruleOf("p99"), past)];
        expect(mean).toBe(inside.length === 0 ? null : meanOfHistogram(fresh));
        const wanted = quantileOfHistogram(fresh, 0.99);
        if (p99 !== null) expect(Math.abs(p99 - wanted)).toBeLessThanOrEqual(0.016 * wanted);
      }),
    );
  });

  test("says nothing before it is full", () => {
    expect(readWindow(ruleOf("p99"), windowOf(totals([[1], [2]]), 3 * SECOND_US))).toBeNull();
  });

  test("counts a metric that began again from there", () => {
    const before: Total = { atUs: 0, value: 90, count: 90, histogram: undefined };
    const after: Total = { atUs: 3 * SECOND_US, value: 6, count: 6, histogram: undefined };
    expect(readWindow(ruleOf("rate"), [before, after])).toBe(2);
  });

  test("the p99 of two series together is that of their values, not the mean of two p99s", () => {
    const [calm, sick] = [histogramOf(new Array(99).fill(10)), histogramOf([900])];
    const now = (histogram: typeof calm): Total => ({ atUs: 3 * SECOND_US, value: 0, count: 1, histogram });
    const both = readWindow(ruleOf("p99"), [nothingBy(0), together(now(calm), now(sick))]);
    expect(both).toBeCloseTo(10, 0);
  });
});
