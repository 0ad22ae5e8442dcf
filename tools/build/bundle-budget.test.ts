import { describe, expect, it } from "vitest";
import {
  budgetReport,
  featureBytesMax,
  firstLoadBytesMax,
  firstLoadFiles,
  vendorBytesMax,
} from "./bundle-budget.mjs";

const manifest = {
  "index.html": { file: "assets/index.js", isEntry: true, imports: ["_shared.js"] },
  "_shared.js": { file: "assets/shared.js" },
  "src/ui/charts/chart.tsx": { file: "assets/chart.js" },
};

function filesOf(code: Record<string, string>): string[] {
  const sources = new Map(Object.entries(code).map(([name, text]) => [`assets/${name}`, text]));
  return [...firstLoadFiles(manifest, sources)].sort();
}

describe("firstLoadFiles", () => {
  it("counts the entry and what it imports statically, not what it imports on demand", () => {
    const files = filesOf({
      "index.js": 'import{a}from"./shared.js";const c=()=>import("./chart.js");a(c)',
      "shared.js": "export const a=1",
      "chart.js": "export const b=2",
    });
    expect(files).toEqual(["assets/index.js", "assets/shared.js"]);
  });

  it("counts the worker that the first code starts, and the worker's own static imports", () => {
    const files = filesOf({
      "index.js": 'new Worker(new URL("/assets/sim.worker-x.js",import.meta.url),{type:"module"})',
      "sim.worker-x.js": 'import"./kernel.js";import("./lesson.js")',
      "kernel.js": "1",
      "lesson.js": "2",
    });
    expect(files).toEqual(["assets/index.js", "assets/kernel.js", "assets/sim.worker-x.js"]);
  });

  it("leaves out a worker that only lazily loaded code starts", () => {
    const files = filesOf({
      "index.js": 'import("./chart.js")',
      "chart.js": 'new Worker(new URL("late-x.js",import.meta.url))',
      "late-x.js": "1",
    });
    expect(files).toEqual(["assets/index.js"]);
  });
});

describe("budgetReport", () => {
  const weight = (gzipBytes: number, first: boolean) => ({ file: "assets/a.js", bytes: 1, gzipBytes, first });
  const vendor = (gzipBytes: number) => ({ ...weight(gzipBytes, false), file: "assets/vendor-charts-x.js" });
  const platform = (gzipBytes: number) => ({ ...weight(gzipBytes, false), file: "assets/platform-x.js" });
  const report: typeof budgetReport = (weights, ...more) => budgetReport([...weights, platform(1)], ...more);

  it("limits the platform like a feature, and fails when there is none", () => {
    const within = (...sizes: number[]) =>
      budgetReport([weight(1, true), vendor(1), ...sizes.map(platform)], [], []).withinBudget;
    expect([within(featureBytesMax), within(featureBytesMax + 1), within()]).toEqual([true, false, false]);
  });

  it("limits the shared libraries together, and fails when there is none", () => {
    const within = (...sizes: number[]) =>
      report([weight(1, true), ...sizes.map(vendor)], [], []).withinBudget;
    expect([within(vendorBytesMax - 1, 1), within(vendorBytesMax, 1), within()]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it("passes at the limit and fails one byte over it", () => {
    expect(report([weight(firstLoadBytesMax, true), vendor(1)], [], []).withinBudget).toBe(true);
    expect(report([weight(firstLoadBytesMax + 1, true), vendor(1)], [], []).withinBudget).toBe(false);
  });

  it("limits each feature by itself, and fails one that matches no file", () => {
    const within = (...more: readonly object[]) =>
      report(
        [weight(1000, true), vendor(1), ...more.map((one) => ({ ...weight(0, false), ...one }))],
        ["a", "b"],
        [],
      ).withinBudget;
    const of = (feature: string, gzipBytes: number) => ({ feature, gzipBytes });
    expect(within(of("a", featureBytesMax), of("b", featureBytesMax))).toBe(true);
    expect(within(of("a", featureBytesMax), of("a", 1), of("b", 1))).toBe(false);
    expect(within(of("a", 1))).toBe(false);
  });

  it("limits each optional part, and fails one that matches no file", () => {
    const editor = (gzipBytes: number) => ({
      ...weight(gzipBytes, false),
      file: "assets/optional.editor.a-x.js",
    });
    const within = (...sizes: number[]) =>
      report([weight(1, true), vendor(1), ...sizes.map(editor)], [], [{ id: "editor", bytesMax: 10 }])
        .withinBudget;
    expect([within(9, 1), within(10, 1), within()]).toEqual([true, false, false]);
  });

  it("does not call a page light when its entry was not found", () => {
    expect(report([weight(1000, false), vendor(1)], [], []).withinBudget).toBe(false);
  });
});
