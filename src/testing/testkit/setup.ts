// Runs before every test file (vitest.config.ts, test.setupFiles).
//
// Why: a property test that picks a new seed each time is red on one machine and green on the next. The seed is
// pinned, so that a failure is the same failure everywhere; FAST_CHECK_SEED and FAST_CHECK_RUNS widen the search.
// A test that asked for a DOM (`// @vitest-environment happy-dom` on its first line) gets an empty page each time.
import { relative } from "node:path";
import * as fc from "fast-check";
import { afterAll, afterEach, expect, vi } from "vitest";
import { accumulateIn } from "#ml/boosting/index.ts";
import { computeIn } from "#ml/learning/index.ts";
import { computeInSimd } from "#ml/simd/index.ts";

const PINNED_SEED = 20_261_123;

/** The integer in an environment variable, or the fallback where it is unset; anything else is refused by name. */
function integerFrom(name: string, fallback: number): number {
  const text = process.env[name];
  if (text === undefined || text === "") return fallback;
  const value = Number(text);
  if (!Number.isSafeInteger(value)) throw new Error(`${name} must be an integer, not "${text}"`);
  return value;
}

fc.configureGlobal({
  seed: integerFrom("FAST_CHECK_SEED", PINNED_SEED),
  numRuns: integerFrom("FAST_CHECK_RUNS", 100),
});

// An import that a file's teardown interrupts fails, and stays failed in the shared module cache.
afterAll(() => vi.dynamicImportSettled());

// Runs train with SIMD, as they do in the product. The plain arithmetic is its reference, and keeps its own tests.
const testFile = relative(".", expect.getState().testPath ?? "").replaceAll("\\", "/");
if (/^src\/ml\/(learning|boosting|simd)\//.test(testFile)) {
  computeIn();
  accumulateIn();
} else await computeInSimd();

if (typeof document !== "undefined") {
  const { cleanup, configure } = await import("@testing-library/react");
  // Lazily loaded modules may be slow on a busy machine.
  configure({ asyncUtilTimeout: 100_000 });
  afterEach(cleanup);
}
