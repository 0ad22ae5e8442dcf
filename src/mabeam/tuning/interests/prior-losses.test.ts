import { expect, test } from "vitest";
import { interpolatedLoss } from "./prior-losses.ts";

const SIZE = { name: "size", type: "integer", min: 1, max: 256, scale: "log" };
const step = (baseValue, value) => ({ changes: [{ variable: "size", baseValue, value }] });
const tried = (from, to, gain, fields = {}) => ({
  ...step(from, to),
  effects: { cost: { gain, error: 0.05 } },
  ...fields,
});

test.each([
  ["half of a harmful step has half its loss", tried(4, 64, -0.4), step(4, 16), -0.2],
  ["so has its second half", tried(4, 64, -0.4), step(16, 64), -0.2],
  ["undoing part of a gain is a loss", tried(4, 64, 0.4), step(64, 32), -0.1],
  ["a gain is never presumed", tried(4, 64, 0.4), step(4, 16), undefined],
  ["nothing is known outside the step", tried(4, 64, -0.4), step(4, 128), undefined],
  ["an unclear loss suggests nothing", tried(4, 64, -0.06), step(4, 16), undefined],
  ["nor does one of several candidates", tried(4, 64, -0.4, { isWide: true }), step(4, 16), undefined],
])("%s", (_, earlier, trial, gain) => {
  expect(interpolatedLoss([earlier], trial, SIZE, { id: "cost" })?.gain).toEqual(
    gain && expect.closeTo(gain),
  );
});
