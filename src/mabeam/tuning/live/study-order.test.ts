import { expect, test } from "vitest";
import { newMemory } from "../memory/index.ts";
import { TUNING } from "../model/index.ts";
import { orderStudies } from "./study-order.ts";

const REGRESSED = { memory: { ...newMemory({ size: 2 }), regression: {} } };
const SURGE = { load: 800, misses: { isSevere: true, followsLoad: true } };
const CURABLE = {
  memory: { ...newMemory({ size: 2 }), ...SURGE, cures: [{ load: 800, values: { size: 9 } }] },
};

test.each([
  ["the loop's order at first", "", {}, [], "abc"],
  ["the study that has waited longest", "aba", {}, [], "cba"],
  ["a regression", "aba", { a: REGRESSED }, [], "acb"],
  ["a known cure", "aba", { a: REGRESSED, b: CURABLE }, [], "bac"],
  ["a winner", "aba", { a: REGRESSED }, [{ study: "b" }], "bac"],
])("the turn goes by %s", (_what, searched, studies, winners, expected) => {
  const trials = [...searched].map((study, at) => ({ study, number: at + 1, purpose: "search" }));
  const loop = { studies: [..."abc"].map((id) => ({ id })) };
  const order = orderStudies(loop, { [TUNING]: { trials, studies } }, winners);
  expect(order.map(({ id }) => id).join("")).toBe(expected);
});
