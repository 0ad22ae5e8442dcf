import { expect, test } from "vitest";
import { bytesPerProcess } from "./details-popover.tsx";

test("bytes are divided among processes only when their number stood still while the browser measured", () => {
  expect(bytesPerProcess(120_000, 990, 1_000)).toBe(120);
  expect(bytesPerProcess(120_000, 200, 1_000)).toBeUndefined();
  expect(bytesPerProcess(120_000, 2_000, 1_000)).toBeUndefined();
  expect(bytesPerProcess(120_000, 0, 0)).toBeUndefined();
});
