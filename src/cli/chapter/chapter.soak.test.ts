// The full suite checks the built-in chapters with a window and as trusted files. A teacher's copy has neither.
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { CHAPTERS } from "#catalog/chapters.ts";
import { runBinary } from "#testing/testkit/binary.ts";

test.each(CHAPTERS)("a copy of $id passes mabeam chapter check", { timeout: 480_000 }, async ({ file }) => {
  const { exitCode, stdout } = await runBinary(`chapter check ${file}`, { cwd: resolve(".") });
  expect(exitCode, stdout).toBe(0);
});
