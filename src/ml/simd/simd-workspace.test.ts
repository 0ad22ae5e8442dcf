// @module-tag slow
/** Compares the SIMD arithmetic with the plain version. */

import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { type Problem, plainTraceOf, traceOf } from "#testing/testkit/learning/reference-workspace.ts";
import { instantiate } from "./index.ts";
import { type SimdCode, SimdWorkspace } from "./simd-workspace.ts";

let code: SimdCode;

beforeAll(async () => {
  const simd = await instantiate();
  if (simd === undefined) throw new Error("this engine has no SIMD");
  code = simd.instance.exports as unknown as SimdCode;
});

function simdTraceOf(problem: Problem): readonly string[] {
  return traceOf(new SimdWorkspace(code, problem.shape, problem.batchSize), problem);
}

const digits = { inputs: 64, hidden: 32, outputs: 10 };
const training = {
  shape: digits,
  rows: 40,
  batchSize: 16,
  steps: 20,
  learningRate: 0.05,
  weightDecay: 0,
  seed: 1,
};

describe("a workspace in SIMD", () => {
  it("finds the same bits as the plain one, whatever the network and the batch", async () => {
    const size = (max: number) => fc.integer({ min: 1, max });
    const problem = fc.record({
      shape: fc.record({ inputs: size(20), hidden: size(20), outputs: size(20) }),
      rows: size(30),
      batchSize: size(9),
      steps: fc.integer({ min: 0, max: 6 }),
      learningRate: fc.constantFrom(0, 0.01, 0.5, 30, 1e6),
      weightDecay: fc.constantFrom(0, 0.01),
      optimiser: fc.constantFrom("sgd", "adam"),
      seed: fc.nat(),
    });
    await fc.assert(
      fc.property(problem, (drawn) => {
        expect(simdTraceOf(drawn)).toEqual(plainTraceOf(drawn));
      }),
    );
  });

  it.each([0.05, 3, 1e5, 1e300])(
    "does so for the digits' network at a learning rate of %d",
    (learningRate) => {
      for (const optimiser of ["sgd", "adam"] as const) {
        const problem = { ...training, learningRate, optimiser };
        expect(simdTraceOf(problem)).toEqual(plainTraceOf(problem));
      }
    },
  );

  it("forgets datasets when there is no room for more, and goes on", () => {
    const large = { ...training, shape: { ...digits, inputs: 600 }, rows: 3_000, steps: 1 };
    const work = new SimdWorkspace(code, large.shape, large.batchSize);
    const once = traceOf(work, large);
    for (let seed = 2; seed < 6; seed++) traceOf(work, { ...large, seed });
    expect(traceOf(work, large)).toEqual(once);
    expect(code.memory.buffer.byteLength).toBeLessThan(40 * 1024 * 1024);
  });
});
