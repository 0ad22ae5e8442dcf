// Tests the assigns of a round, and that they are computed only once.
import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createMarketView } from "./market-view.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const ALL = Number.POSITIVE_INFINITY;

test("a round with its bids, the highest first, and what everybody has of it", () => {
  const run = openRun("who-gets-the-gpu", 1);
  const view = createMarketView();
  run.advance(500_000, ALL);
  expect(view.render(run, DRIVING, {})).toMatchObject({ rule: "uniform_price", round: null });
  run.advance(5_500_000, ALL);
  const { round, agents, order, timeS, series } = view.render(run, DRIVING, {});
  const bids = round?.bids ?? [];
  expect(round).toMatchObject({ number: 5, sold: 100, efficiency: 1 });
  expect(bids.filter(({ won }) => won)).toHaveLength(100);
  expect(bids.map(({ credits }) => credits)).toEqual(
    bids.map(({ credits }) => credits).sort((a, b) => b - a),
  );
  const units = order.map((name) => agents[name]?.units ?? 0);
  expect(units.reduce((a, b) => a + b)).toBe(100);
  expect(timeS.at(-1)).toBe(5);
  expect(Object.keys(series)).toEqual(["price", "welfare", "fairness", "surplus"]);
  run.advance(5_900_000, ALL);
  expect(view.render(run, DRIVING, {}).round?.bids).toBe(bids);
});

test("called prices are told while they are called", () => {
  const run = openRun("who-gets-the-gpu", 1, {
    parameters: { mechanism: "dutch", lie: 0, supply: 100 },
  });
  run.advance(3_100_000, ALL);
  const { path } = createMarketView().render(run, DRIVING, {});
  expect(path.prices.slice(0, 3)).toEqual([100, 98, 96]);
  expect(path.timeS.slice(0, 2)).toEqual([3, 3.015]);
});

test("a run without a market has none to show", () => {
  const run = openRun("supervision-basics", 1);
  expect(createMarketView().render(run, DRIVING, {})).toMatchObject({ rule: null, round: null, order: [] });
});

test("an exchange is told while its engine is down, as it was left", () => {
  const run = openRun("open-all-hours", 1);
  const view = createMarketView();
  run.advance(5_000_000, ALL);
  const { exchange, rule } = view.render(run, DRIVING, {});
  expect(rule).toBeNull();
  const [bid, ask] = [exchange?.bids[0]?.price ?? 0, exchange?.asks[0]?.price ?? 0];
  expect(bid).toBeLessThan(ask);
  giveInput(run.world, { kind: "crash_node", target: "n1" });
  run.advance(7_000_000, ALL);
  const down = view.render(run, DRIVING, {}).exchange;
  expect(down).toMatchObject({ pid: null, bids: exchange?.bids, trades: exchange?.trades });
});

test("where hours are sold, each agent's are told, and whether its training runs in them", () => {
  const run = openRun("all-or-nothing", 42, { parameters: { mechanism: "hour_by_hour", lie: 0 } });
  run.advance(12_500_000, ALL);
  const { round, agents, rules } = createMarketView().render(run, DRIVING, {});
  expect(rules).toEqual(["hour_by_hour", "together"]);
  const hours = round?.sales?.[0]?.rows ?? [];
  const places = hours.flatMap((row) => row.places);
  expect(places.length).toBe(round?.sold);
  expect(new Set(places).size).toBe(places.length);
  for (const { agent, places, worth } of hours) {
    expect(agents[agent]?.units).toBe(places.length);
    expect(worth > 0).toBe(places.length > 0 && places.length === agents[agent]?.wanted);
  }
});
