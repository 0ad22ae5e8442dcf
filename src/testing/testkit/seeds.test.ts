import { afterEach, expect, it, vi } from "vitest";
import { testSeeds } from "./seeds.ts";

afterEach(() => vi.unstubAllEnvs());

it("gives the fixed seeds in the gate, and the round's in the soak", () => {
  expect(testSeeds([1, 20], 3)).toEqual([1, 20]);
  vi.stubEnv("MABEAM_SOAK_SEED", "500");
  expect(testSeeds([1, 20], 3)).toEqual([500, 501, 502]);
  expect(testSeeds([1, 20])).toEqual([500, 501]);
});
