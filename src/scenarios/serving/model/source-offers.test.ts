import { expect, test } from "vitest";
import { whyNotWanted } from "./registry.ts";

test("an offer that was rolled back automatically is tried three times in all", () => {
  const offer = { source: "automl (round 2)", origin: "automl", artifact: {}, score: 0.9, delayUs: 0 };
  const failure = { source: offer.source, status: "rolled_back", reason: "error" };
  const stable = { source: "automl (round 1)", score: 0.8 };
  const after = (failures: number) =>
    whyNotWanted({ stable, canary: null, history: new Array(failures).fill(failure) }, offer);
  expect([0, 2, 3].map(after)).toEqual([undefined, undefined, "it was rolled back 3 times"]);
});
