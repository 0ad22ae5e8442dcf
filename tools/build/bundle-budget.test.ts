import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { describeDownload, isWithinBudget, measureFiles, optionalDownloads } from "./bundle-budget.mjs";

const budget = { title: "Editor", bytesMax: 5_000 };

/** A folder with incompressible files of these sizes. */
function createDist(sizes: Record<string, number>): string {
  const dist = mkdtempSync(join(tmpdir(), "budget-"));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  for (const [file, outputLength] of Object.entries(sizes)) {
    mkdirSync(dirname(join(dist, file)), { recursive: true });
    writeFileSync(join(dist, file), createHash("shake256", { outputLength }).digest());
  }
  return dist;
}

test("a file counts once, with its compressed size, and one byte too many fails", () => {
  const dist = createDist({ "a.bin": 3_000 });
  writeFileSync(join(dist, "b.js"), " ".repeat(50_000));
  const download = measureFiles(budget, dist, ["a.bin", "b.js", "a.bin"]);
  expect(describeDownload(download)).toBe("Editor: 3.1 kB gzip of at most 5.0 kB.");
  expect(isWithinBudget({ ...download, bytesMax: download.bytes })).toBe(true);
  expect(isWithinBudget({ ...download, bytesMax: download.bytes - 1 })).toBe(false);
});

test("a part is its own chunks and folders, and an overrun names the largest files first", () => {
  const dist = createDist({
    "assets/optional.editor.a.js": 2_000,
    "assets/optional.editor.v1/b.wasm": 4_000,
    "assets/optional.editor_other.c.js": 1_000,
    "assets/index.js": 1_000,
  });
  expect(describeDownload(optionalDownloads(dist, { editor: budget })[0]).split("\n")).toEqual([
    expect.stringContaining("6.0 kB gzip of at most 5.0 kB, OVER the budget"),
    "     4.0 kB  assets/optional.editor.v1/b.wasm",
    "     2.0 kB  assets/optional.editor.a.js",
  ]);
});

test("a part without files is an error, because its code would be precached under another name", () => {
  const dist = createDist({ "assets/editor.js": 1 });
  expect(() => optionalDownloads(dist, { editor: budget })).toThrow('"Editor" matches no file');
});
