import { expect, it } from "vitest";
import { listed, listedUpTo } from "./listed.ts";

it("joins the last two items with a word", () => {
  expect(["", "a", "ab", "abc"].map((items) => listed([...items]))).toEqual([
    "",
    "a",
    "a and b",
    "a, b and c",
  ]);
  expect(listed([..."abc"], "or")).toBe("a, b or c");
});

it("counts the rest of a long list, unless it is one item", () => {
  expect(listedUpTo(2, [..."abc"])).toBe("a, b and c");
  expect(listedUpTo(2, [..."abcd"])).toBe("a, b and 2 more");
});
