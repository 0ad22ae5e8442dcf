import { expect, it } from "vitest";
import { shrinkList } from "./delta-debugging.ts";

/** The lists that are tried and the result, for a failure that needs b and e. */
function shrunk(order, triesMax) {
  const tried: string[] = [];
  const stillFails = (fewer) => {
    tried.push(fewer.join(""));
    return fewer.includes("b") && fewer.includes("e");
  };
  const steps = shrinkList([..."abcde"], { order, triesMax, stillFails });
  let step = steps.next();
  while (!step.done) step = steps.next();
  return `${tried.join(" ")} → ${step.value.join("")}`;
}

it.each([
  ["forward", 99, "de abc cde abe e ab be e b → be"],
  ["forward", 4, "de abc cde abe → abe"],
  ["backward", 99, " ab cde abc ade bcde bcd bce be e → be"],
  ["backward", 2, " ab → abcde"],
])("tries lists in the order %s, at most %i", (order, triesMax, expected) => {
  expect(shrunk(order, triesMax)).toBe(expected);
});
