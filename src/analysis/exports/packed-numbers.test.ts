import { expect, test } from "vitest";
import { packNumbers, unpackNumbers } from "./packed-numbers.ts";

test("every number comes back exactly, whatever precedes it", () => {
  const numbers = [0, -0, 1, 253, 254, 255, 256, -1, 0.1, 1.1, 2 ** 32 + 1, 2 ** 53, Number.NaN, 1 / 0];
  const pairs = numbers.flatMap((a) => numbers.flatMap((b) => [a, b]));
  expect([...unpackNumbers(packNumbers(pairs))]).toEqual(pairs);
});

test("cumulative buckets need a literal only for a large step", () => {
  expect([...packNumbers([0, 3, 900, 900, 905, 0, 2]).literals]).toEqual([900]);
});
