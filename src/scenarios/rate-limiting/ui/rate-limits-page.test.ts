// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";

test("a fixed window allows twice the limit, until the bursts are no larger than it", async () => {
  const figure = await openFigure({
    scenario: "rate-limiting",
    parameters: { burstSize: 40 },
    startUs: 1_500_000,
    endUs: 3_500_000,
  });
  const before = figure.read();
  expect(before.outcome.text).toMatch(/^Fixed window allowed 20 requests of one burst/);
  const { rows } = before.assigns as AssignsByView["rate-limits"];
  expect(rows.map(({ burst }) => [burst.length, burst.filter(({ isAllowed }) => isAllowed).length])).toEqual(
    rows.map(({ allowed, refused }) => [allowed + refused, allowed]),
  );
  // A burst that is under way does not replace it yet.
  expect(figure.seek(2_900_000).outcome).toEqual(before.outcome);
  figure.seek(1_500_000);
  expect(before.action.label).toBe("Send bursts of 10");
  const after = await figure.press();
  expect(after.outcome.text).toBe("No algorithm allowed more than 10 requests of the last burst.");
  expect(after.run.inputs.at(0)?.text).toMatch(/bursts of 10 requests/);
});
