import { describe, expect, test } from "vitest";
import { BENCH_CASES } from "./index.ts";

/** Cases whose operations happen inside one turn, and so record no events. */
const SILENT = /^(table_|registry_(lookup|whereis|register)|process_registry_lookup|timers_cancelled)/;

const shapes = BENCH_CASES.map((shape) => [shape.id, shape] as const);

/** Small enough for a test, and still divisible by the cases' batch sizes. */
const smallSize = (quickSize: number): number =>
  quickSize === 6_000 ? 300 : Math.max(1_000, quickSize / 100);

describe("benchmark shapes", () => {
  test("have names of their own", () => {
    expect(new Set(BENCH_CASES.map(({ id }) => id)).size).toBe(BENCH_CASES.length);
  });

  test.each(shapes)("%s does all its operations, and the same each time", (id, shape) => {
    const size = smallSize(shape.quickSize);
    const [first, again] = [shape.prepare(size), shape.prepare(size)];
    const [before, eventsBefore] = [first.hash(), first.events()];
    expect(first.run()).toBe(size);
    expect(first.hash()).not.toBe(before);
    while (again.runSlice(100) === 100);
    expect(first.hash()).toBe(again.hash());
    if (SILENT.test(id)) return;
    // The reported operations must be backed by recorded events.
    expect(first.events() - eventsBefore).toBeGreaterThanOrEqual(
      id.startsWith("registry_") ? size / 10 : size,
    );
    const twice = shape.prepare(2 * size);
    twice.run();
    expect(twice.hash()).not.toBe(first.hash());
  });

  test("grow: a population of a thousand is measured like any other size", () => {
    for (const { id, population } of BENCH_CASES) {
      const prepared = population?.prepare(1_000);
      if (prepared !== undefined) expect([id, prepared.run() >= 1_000]).toEqual([id, true]);
    }
  });

  test("the hash does not depend on whether payloads are kept", () => {
    for (const { id, prepare } of BENCH_CASES.filter((shape) => shape.id.endsWith("_untraced"))) {
      const traced = BENCH_CASES.find((shape) => `${shape.id}_untraced` === id)?.prepare(1_000);
      const untraced = prepare(1_000);
      traced?.run();
      untraced.run();
      expect(untraced.hash()).toBe(traced?.hash());
    }
  });
});
