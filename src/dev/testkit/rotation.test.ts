import { afterEach, expect, test, vi } from "vitest";
import { todaysSeeds } from "./rotation.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test("consecutive days run every seed once", () => {
  vi.stubEnv("MABEAM_NO_ROTATION", "");
  const shares = [100, 101, 102].map((day) => {
    vi.spyOn(Date, "now").mockReturnValue(day * 86_400_000);
    return todaysSeeds(7, 3);
  });
  expect(shares.flat().sort()).toEqual([1, 2, 3, 4, 5, 6, 7]);
  vi.stubEnv("MABEAM_NO_ROTATION", "1");
  expect(todaysSeeds(7, 3)).toHaveLength(7);
});
