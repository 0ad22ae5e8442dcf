import { expect, it } from "vitest";
import { describeError } from "./describe-error.ts";

class TooLate extends Error {}

it.each([
  [new TooLate("the vote has ended"), "the vote has ended"],
  ["text", "text"],
  [undefined, "undefined"],
  [new TooLate(), "TooLate was thrown without a message"],
  [new RangeError(" "), "RangeError was thrown without a message"],
  ["", "an empty value was thrown"],
])("describes %o", (thrown, text) => {
  expect(describeError(thrown)).toBe(text);
});
