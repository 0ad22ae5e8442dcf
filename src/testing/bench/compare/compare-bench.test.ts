import { describe, expect, onTestFinished, test, vi } from "vitest";
import { root } from "../../../../tools/project.mjs";
import { readOptions } from "./options.mjs";
import { type Benchmark, rowOf, runBenchmark } from "./report.mjs";

const SEEK = { key: "ms", title: "seek", part: "seek" };
const DRAG = { key: "gap", title: "drag", part: "drag" };

function benchmark(id: string, changes: Partial<Benchmark> = {}): Benchmark {
  return { id, title: id, needs: "page", figures: [SEEK, DRAG], measure: async () => ({}), ...changes };
}

describe("a figure", () => {
  // The ratio of the medians is 0.15, and the median of the ratios 0.3.
  const pairs = [
    [{ ms: 100 }, { ms: 30 }],
    [{ ms: 200 }, { ms: 20 }],
    [{ ms: 400 }, { ms: 160 }],
  ] as const;

  test("is the median of its pairs' ratios, this version over the other", () => {
    expect(rowOf({ ...SEEK, ratioMax: 0.2, max: 250 }, pairs)).toEqual({
      figure: "seek",
      other: "200",
      this: "30",
      ratio: "0.3 (0.1 to 0.4)",
      goal: "ratio ≤ 0.2, ≤ 250",
      verdict: "MISS",
    });
  });

  test.each([
    [{}, ""],
    [{ ratioMax: 0.3, ratioMin: 0.3, max: 30 }, "pass"],
    [{ ratioMin: 0.31 }, "MISS"],
    [{ ratioMax: 1, max: 29 }, "MISS"],
    [{ moreMax: -170 }, "pass"],
    [{ moreMax: -171 }, "MISS"],
    [{ otherKey: "never measured", ratioMax: 1 }, "MISS"],
    [{ key: "never measured", max: 1 }, "MISS"],
    [{ key: "never measured", ratioMax: 1 }, "MISS"],
  ])("with the goals %o has the verdict '%s'", (goals, verdict) => {
    expect(rowOf({ ...SEEK, ...goals }, pairs).verdict).toBe(verdict);
  });
});

test("a benchmark alternates the versions, prints its table, and fails on a miss", async () => {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const muted = [
    write,
    vi.spyOn(console, "log").mockReturnValue(),
    vi.spyOn(console, "error").mockReturnValue(),
  ];
  onTestFinished(() => {
    for (const spy of muted) spy.mockRestore();
  });
  const sides = { own: { dist: "new", binary: "" }, other: { dist: "old", binary: "" } };
  const runs: string[] = [];
  const measure: Benchmark["measure"] = async ({ dist }, { isFirstOwn }) => {
    runs.push(isFirstOwn ? `${dist}!` : dist);
    return { ms: dist === "new" ? 1 : 4 };
  };
  const holds = (ratioMax: number) =>
    runBenchmark(benchmark("a", { measure, figures: [{ ...SEEK, ratioMax }] }), sides, {
      pairs: 3,
      length: 1,
    });
  expect(await holds(0.25)).toBe(true);
  expect(runs.join(" ")).toBe("old new! new old old new");
  expect(write.mock.lastCall?.[0]).toMatch(/\| seek +\| 4 +\| 1 +\| 0\.25 .*\| pass +\|/);
  expect(await holds(0.2)).toBe(false);
});

describe("the options", () => {
  const all = [
    benchmark("landing"),
    benchmark("preset"),
    benchmark("travel", { isOptional: true, figures: [{ key: "x", title: "x" }] }),
  ];
  const read = (line: string) => readOptions(line.split(" ").filter(Boolean), all, root);

  test.each([
    [".", "landing seek drag, preset seek drag"],
    [". --only seek", "landing seek, preset seek"],
    [". --only preset:drag,travel", "preset drag, travel x"],
  ])("'%s' choose %s", (line, chosen) => {
    const names = read(line).benchmarks.map(({ id, figures }) =>
      [id, ...figures.map(({ title }) => title)].join(" "),
    );
    expect(names.join(", ")).toBe(chosen);
  });

  test("mean three pairs of full length, and take the number of pairs in either form", () => {
    expect(read(".")).toMatchObject({ pairs: 3, length: 1, other: { isCheckout: true } });
    expect([read(". 5").pairs, read(". --pairs 2").pairs]).toEqual([5, 2]);
  });

  test.each([
    ["", "name the version"],
    ["docs", "neither a checkout nor a built page"],
    [". 0", 'got "0"'],
    [". --length 2", "--length"],
    [". --length short", "--length"],
    [". --only seek,sek", '"sek"'],
    [". 3 4", 'unexpected "4"'],
  ])("'%s' are refused", (line, reason) => {
    expect(() => read(line)).toThrow(reason);
  });
});
