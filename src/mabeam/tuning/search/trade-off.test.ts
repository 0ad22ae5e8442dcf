import { expect, test } from "vitest";
import { tradeOffSteps } from "./trade-off.ts";

const SPECS = ["a", "b"].map((name) => ({ name, type: "integer", min: 0, max: 100 }));
const SPEED = { excess: 0.1, slopes: { a: 4, b: 4 } };

test.each([
  ["gives up the costly number for the cheap one", { a: -4, b: -1 }, [-1, 1]],
  ["works in either order", { a: -1, b: -4 }, [1, -1]],
  ["does not exist if both cost the same", { a: -4, b: -4 }, []],
])("a trade-off within a budget that is used up %s", (_what, slopes, signs) => {
  const [first = {}] = tradeOffSteps(SPECS, { a: 50, b: 50 }, [SPEED, { excess: 0, slopes }]);
  expect(Object.values(first).map((value) => Math.sign(value - 50))).toEqual(signs);
});
