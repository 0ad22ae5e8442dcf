import { expect, it } from "vitest";
import { nearestName } from "./nearest-name.ts";

it("finds the name that a typing error means", () => {
  expect(nearestName("lerning_rate", ["momentum", "learning_rate"])).toBe("learning_rate");
  expect(nearestName("CONCENSUS", ["variables", "consensus"])).toBe("consensus");
  expect(nearestName("anything", [])).toBeUndefined();
});
