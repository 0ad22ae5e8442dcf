// @module-tag slow

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { createPrng } from "../base/index.ts";
import { ROUGH_LN_ERROR, roughLn, sample, sampleDurationUs } from "./distribution.ts";
import { ln } from "./ln.ts";

it("keeps to its error at both ends of every cell of the table, where that is largest", () => {
  let worst = 0;
  for (let edge = 0x100_0000; edge < 0x1_0000_0000; edge += 0x1_0000) {
    for (const word of [edge, edge + 0xffff])
      for (const near of [word - 1, word + 1])
        worst = Math.max(worst, Math.abs(roughLn(word) - ln(near / 0x1_0000_0000)));
  }
  expect(worst).toBeLessThan(ROUGH_LN_ERROR);
  expect([roughLn(0), roughLn(0xff_ffff)]).toEqual([Number.NaN, Number.NaN]);
});

it("changes no delay: each is the exact sample, rounded", async () => {
  const means = fc.constantFrom(0, 0.3, 300, 1e5, 3e6, 1e10);
  await fc.assert(
    fc.property(fc.constantFrom(-400, 0, 0.5, 200, 3e9), means, fc.nat(), (shift, mean, seed) => {
      const delay = { kind: "shifted_exponential", shift, mean } as const;
      const [quick, exact] = [createPrng(seed), createPrng(seed)];
      for (let i = 0; i < 20_000; i++)
        if (sampleDurationUs(delay, quick) !== Math.max(0, Math.round(sample(delay, exact)))) return false;
      return true;
    }),
  );
});
