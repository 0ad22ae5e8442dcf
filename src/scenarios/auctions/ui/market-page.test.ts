// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { isWasted, passedOver, worthOfSale } from "../view/round-figures.ts";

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
  expect([passedOver(auction.assigns.round.bids), auction.assigns.round.efficiency]).toEqual([0, 1]);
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

test("the total is what the agent has gained since the press, also after a rewind, and restarts with the next press", async () => {
  const figure = await openFigure({ scenario: "who-gets-the-gpu", startUs: 2_500_000 });
  const before = figure.read().assigns.agents.agent_1.surplus;
  const { assigns, outcome } = await figure.press(4_000_000);
  const gained = assigns.agents.agent_1.surplus - before;
  expect(outcome.text).toBe(
    `Pay as bid: in the last 4 rounds, agent_1 bid 30% below its values, which gained it ${gained} credits.`,
  );
  expect(figure.seek(3_500_000).assigns.total.rounds).toBe(1);
  expect(figure.seek(6_500_000).outcome).toEqual(outcome);
  const priced = await figure.press(2_000_000);
  expect(priced.outcome.text).toMatch(/^VCG: in the last 2 rounds/);
  expect(priced.assigns.total.surplus).toBe(priced.assigns.agents.agent_1.surplus - before - gained);
});

test("a round whose jobs an agent lost in a crash counts as paid in vain", async () => {
  const kill = { atUs: 2_050_000, action: { kind: "kill_process", target: "n2:agent_1", reason: "kill" } };
  const options = {
    scenario: "who-gets-the-gpu",
    parameters: { lie: 30 },
    inputs: [kill],
    startUs: 5_500_000,
  };
  const { total, agents } = (await openFigure(options)).read().assigns;
  expect([total.rounds, total.surplus]).toEqual([5, agents.agent_1.surplus]);
});

test("the bundles' total is the sum of the rounds that were drawn since the press", async () => {
  const figure = await openFigure({ scenario: "all-or-nothing", startUs: 2_500_000 });
  const { total } = (await figure.press(3_000_000)).assigns;
  const rounds = [3.5, 4.5, 5.5].map((atS) =>
    figure.seek(atS * 1_000_000).assigns.round.sales.map(worthOfSale),
  );
  const sums = [0, 1].map((rule) => rounds.reduce((sum, worths) => sum + worths[rule], 0));
  expect([total.rounds, total.hourByHour, total.bundled]).toEqual([3, ...sums]);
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
  const gap = trades.slice(-10).reduce((sum, { price }) => sum + Math.abs(price - competitivePrice), 0) / 10;
  expect(outcome.text).toContain(`All traders adapt their prices. The latest trades were ${gap.toFixed(1)}`);
});

test("after new jobs the sentence keeps the finished period's result, until the traders change again", async () => {
  const figure = await openFigure({ scenario: "open-all-hours", seed: 42, startUs: 6_000_000 });
  const atEnd = (await figure.press(8_990_000)).assigns.exchange;
  expect(atEnd.gainShare).toBeGreaterThan(0.995);
  const { assigns, outcome } = figure.seek(15_500_000);
  expect(assigns.exchange.gainShare).toBeLessThan(0.1);
  expect(outcome.text).toContain(
    `trades were ${atEnd.gap.toFixed(1)} credits from the equilibrium price and had made 100% of the possible gain. Then new jobs`,
  );
  expect(figure.seek(25_000_000).outcome).toEqual(outcome);
  expect((await figure.press(1_000_000)).outcome.text).toMatch(/^8 of 8 traders quote at random.* so far\.$/);
});
