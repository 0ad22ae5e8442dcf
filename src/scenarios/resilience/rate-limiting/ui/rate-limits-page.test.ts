// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "../../../../dev/testkit/figure-run.ts";

test("a fixed window allows twice the limit, until the bursts are no larger than it", async () => {
  const figure = await openFigure({ scenario: "rate-limiting", startUs: 1_500_000, endUs: 3_500_000 });
  const before = figure.read();
  expect(before.outcome.text).toMatch(/^Fixed window allowed 20 requests of one burst/);
  expect(before.action.label).toBe("Send bursts of 10");
  const after = await figure.press();
  expect(after.outcome.text).toBe("No algorithm has allowed more than 10 requests of this burst.");
  expect(after.steps.at(0)?.caption).toMatch(/bursts of 10 requests/);
});
