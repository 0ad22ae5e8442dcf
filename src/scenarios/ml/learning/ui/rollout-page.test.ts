// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "../../../../dev/testkit/figure-run.ts";
import { complainersIn } from "./outcome.ts";

test("an early press proposes a rate that wins the vote and is rolled back, and the next one a rate that stays", async () => {
  const figure = await openFigure({ scenario: "variable-rollback", startUs: 100_000 });
  const risky = await figure.press(3_500_000);
  expect(risky.outcome.text).toMatch(
    /^Learning rate 0.3 with momentum 0.999 won the vote, .* guard rolled it back to 0.0005\.$/,
  );
  const { shown } = risky.assigns;
  expect(complainersIn(shown)).toHaveLength(shown.watch.complaints);
  expect(shown.versions.map(({ value }) => value)).toEqual([0.3, 0.000_5]);
  const moderate = await figure.press(4_000_000);
  expect(moderate.outcome.text).toMatch(/^Learning rate 0.02 won the vote and passed its probation/);
  expect(moderate.action.label).toBe("Roll back by hand");
});

test.each([2.2, 10.5])("a press at %d s ends in a rollback too", async (atS) => {
  const figure = await openFigure({ scenario: "variable-rollback", seed: 42, startUs: atS * 1_000_000 });
  const { assigns } = await figure.press(2_500_000);
  expect(assigns.shown.status).toBe("rolled_back");
  expect(assigns.shown.openedAtUs).toBeLessThan(2_500_000);
});

test("a value that the study has replaced does not stay, and its gain is not credited to its successor", async () => {
  const figure = await openFigure({ scenario: "tune-together", seed: 42, startUs: 3_010_000 });
  const { outcome, assigns } = await figure.press(6_000_000);
  expect(assigns.learningRate.value).toBeCloseTo(0.337, 3);
  expect(outcome.text).toMatch(
    /^Learning rate 0.0834 .* It was replaced by a later proposal of the study, and 0.337 has been in force since 5.7\ss\.$/,
  );
  expect(figure.seek(15_500_000).outcome.text).toMatch(/^Learning rate 0.337 .* stays\. Accuracy is 9\d%\.$/);
}, 30_000);
