// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "../../../../dev/testkit/figure-run.ts";
import { isWasted, passedOver, recentGap } from "./outcome.ts";

test("equal shares pass jobs over, an auction does not, shading pays until the prices are those of VCG", async () => {
  const parameters = { mechanism: "equal_share" };
  const figure = await openFigure({
    scenario: "who-gets-the-gpu",
    parameters,
    startUs: 1_500_000,
    endUs: 2_500_000,
  });
  expect(figure.read().outcome.text).toMatch(/^Equal share: \d+ jobs had to give way/);
  const auction = await figure.press();
  expect([passedOver(auction.assigns.round), auction.assigns.round.efficiency]).toEqual([0, 1]);
  const before = auction.assigns.agents.agent_1.surplus;
  const { assigns, outcome } = await figure.press();
  const gained = assigns.agents.agent_1.surplus - before;
  expect(assigns.round.shading).toEqual({ agent: "agent_1", surplus: gained, truthfulSurplus: 0 });
  expect(outcome.text).toContain(`gained it ${gained} credits`);
  await figure.press();
  const gains = [5.5, 6.5, 7.5, 8.5].map((atS) => {
    const { surplus, truthfulSurplus } = figure.seek(atS * 1_000_000).assigns.round.shading;
    return surplus - truthfulSurplus;
  });
  expect(Math.max(...gains)).toBeLessThanOrEqual(0);
  expect(Math.min(...gains)).toBeLessThan(0);
});

test("the sale that is drawn for comparison is the one that a run under that rule makes", async () => {
  const [separate, bundled] = await Promise.all(
    ["hour_by_hour", "together"].map(async (mechanism) =>
      (
        await openFigure({ scenario: "all-or-nothing", parameters: { mechanism }, startUs: 12_500_000 })
      ).read(),
    ),
  );
  const { sales } = separate.assigns.round;
  expect(bundled.assigns.round.sales).toEqual(sales);
  expect(sales.map(({ rows }) => rows.some(isWasted))).toEqual([true, false]);
  expect([separate.outcome.tone, bundled.outcome.tone]).toEqual(["warning", "good"]);
});

test("the exchange's picture has every trade of its window, and marks the change of strategy", async () => {
  const figure = await openFigure({ scenario: "open-all-hours", startUs: 4_000_000 });
  const { assigns, outcome } = await figure.press(9_000_000);
  const { trades, changesUs, competitivePrice } = assigns.exchange;
  expect(trades.map(({ id }) => id)).toEqual(trades.map((_, index) => index + 1));
  expect(trades.at(-1).equilibrium).toBe(competitivePrice);
  expect(changesUs.map(({ text }) => text)).toEqual(["traders adapt"]);
  expect(outcome.text).toContain(
    `All traders adapt their prices. The latest trades were ${recentGap(assigns.exchange).toFixed(1)}`,
  );
});
