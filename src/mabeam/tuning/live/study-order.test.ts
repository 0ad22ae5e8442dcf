import { expect, test } from "vitest";
import { TUNING } from "../model/index.ts";
import { orderStudies } from "./study-order.ts";

test.each([
  ["the loop's order at first", "", [], "abc"],
  ["the study that has waited longest", "aba", [], "cba"],
  ["a winner", "aba", [{ study: "b" }], "bca"],
])("the turn goes by %s", (_what, searched, winners, expected) => {
  const trials = [...searched].map((study, at) => ({ study, number: at + 1, purpose: "search" }));
  const loop = { studies: [..."abc"].map((id) => ({ id })) };
  const order = orderStudies(loop, { [TUNING]: { trials } }, winners);
  expect(order.map(({ id }) => id).join("")).toBe(expected);
});
