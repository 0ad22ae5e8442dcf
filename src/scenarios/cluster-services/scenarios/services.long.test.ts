// Checks the figures that the scenarios about supervision, failing services and slow workers are meant to show.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { expectedStepUs } from "../../data-parallel/testkit/expected-step.ts";

type Lines = Readonly<Record<string, number>>;

/** How the lines of a chart change from one second of a run to another; the run breaks no invariant. */
function growth(id: string, parameters: Parameters, span: readonly [fromS: number, toS: number]) {
  const run = new Run(optionsFor(id, 1, parameters));
  const [before, after] = span.map((second) => {
    run.advance(second * SECOND_US, Number.POSITIVE_INFINITY);
    return run.samples.at(-1)?.charts ?? {};
  });
  expect(run.checks.firstViolation).toBeUndefined();
  return (chart: string): Lines =>
    Object.fromEntries(
      Object.entries(after?.[chart] ?? {}).map(([line, value]) => [
        line,
        value - (before?.[chart]?.[line] ?? 0),
      ]),
    );
}

test("who-noticed: whom nobody supervises, nobody misses", () => {
  const since = growth("who-noticed", {}, [0, 300]);
  expect(since("alive")["merely spawned"]).toBeLessThanOrEqual(1);
  expect(since("alive")["supervised"]).toBe(19);
  expect(since("noticed")).toEqual({ supervised: since("crashed")["supervised"] });
});

describe("fail-fast, while the reviews are silent", () => {
  const since = growth("fail-fast", {}, [14, 24]);

  test("takes the healthy stock down with them, unless a breaker frees the connections", () => {
    const { waits, "tries again": again, "fails fast": fast } = since("stock");
    expect(waits).toBeLessThan(250);
    expect(again).toBeLessThan(300);
    expect(fast).toBe(500);
  });

  test("retries make four calls of one, the breaker next to none", () => {
    const { waits, "tries again": again, "fails fast": fast } = since("asked");
    expect((again ?? 0) / (waits ?? 1)).toBeCloseTo(4, 1);
    expect(fast).toBeLessThan(5);
  });

  test("old reviews are shown and their age is known", () => {
    expect(since("reviews")["fails fast"]).toBeGreaterThan(495);
    expect(since("age")["fails fast"]).toBeCloseTo(10, 0);
  });
});

describe("straggler", () => {
  test("one of eight that is four times slower: 2.5, 10 or 72.5 updates a second", () => {
    expect(growth("straggler", {}, [2, 6])("updates")).toEqual({
      "waits for all": 10,
      "waits for seven": 40,
      "waits for nobody": 290,
    });
  });

  test("when each is slow in one step of twenty, waiting for all takes twice as long", () => {
    const updates = growth("straggler", { slowWorkers: 0, slowPerMille: 50 }, [0, 40])("updates");
    const expected = (40 * SECOND_US) / expectedStepUs(8, 100_000, { share: 0.05, factor: 4 });
    expect(Math.abs((updates["waits for all"] ?? 0) / expected - 1)).toBeLessThan(0.1);
  });
});
