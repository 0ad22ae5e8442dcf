import { expect, it } from "vitest";
import { percentText } from "./percent.ts";

it.each([
  [0.996, 0, "99%"],
  [0.996, 1, "99.6%"],
  [0.99996, 1, "99.9%"],
  [0.001, 0, "1%"],
  [0, 0, "0%"],
  [1 - 1e-15, 0, "100%"],
  [2.5, 0, "250%"],
  [null, 0, "–"],
])("writes %s with %i decimals as %s", (share, decimals, text) => {
  expect(percentText(share, decimals)).toBe(text);
});
