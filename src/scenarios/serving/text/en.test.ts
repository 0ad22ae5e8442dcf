import { expect, test } from "vitest";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { judgeCanary } from "../model/canary-analysis.ts";
import { BY_USER } from "../model/registry.ts";
import { en } from "./en.ts";

const told = (reason: string): string =>
  tellEvent(
    { name: "serving.promoted", node: 0, seq: 1, atUs: 0, data: { version: 3, reason } },
    String,
    "operator",
    { en },
  );

test("the promotion of a canary that measured worse credits the analysis, unless the user asked for it", () => {
  const tally = (errorSum: number) => ({ requests: 30, late: 0, scored: 30, errorSum });
  const verdict = judgeCanary(
    { stable: tally(1), canary: tally(3) },
    { canaryTest: "threshold", canaryRequests: 30 },
  );
  expect(verdict.isPromoted).toBe(true);
  expect(told(verdict.reason)).toBe("Model version 3 was promoted: it passed its canary analysis.");
  expect(told(BY_USER)).toBe("Model version 3 was promoted: requested by the user.");
});
