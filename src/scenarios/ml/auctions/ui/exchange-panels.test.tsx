// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import type { ExchangeAssigns } from "../view/market-assigns.ts";
import { ExchangePanels } from "./exchange-panels.tsx";

afterEach(cleanup);

const TRADER = {
  name: "agent_1",
  pid: "<n2.3>",
  target: "n2:agent_1",
  strategy: "zip",
  units: 9,
  credits: 990,
};

const EXCHANGE: ExchangeAssigns = {
  target: "n1:matching_engine",
  pid: "<n1.4>",
  bids: [
    { price: 40, units: 2 },
    { price: 31, units: 5 },
  ],
  asks: [{ price: 44, units: 1 }],
  trades: [{ id: 3, atUs: 4_250_000, price: 42, units: 2, buyer: "agent_1", seller: "agent_2" }],
  orderCount: 60,
  tradeCount: 3,
  unanswered: 0,
  competitivePrice: 35,
  gainShare: 0.8,
  newJobsInS: 6,
  order: ["agent_1"],
  traders: { agent_1: { ...TRADER, gained: 12 } },
  strategies: ["zero_intelligence", "zip"],
};

function renderPanels(exchange: ExchangeAssigns) {
  const [act, select] = [vi.fn(), vi.fn()];
  render(
    <ExchangePanels exchange={exchange} selection={null} select={select} act={act}>
      {null}
    </ExchangePanels>,
  );
  return { act, select };
}

const ladder = () =>
  within(screen.getByRole("figure", { name: "Order book" }))
    .getAllByRole("row")
    .map(({ textContent }) => textContent)
    .filter((text) => text !== "");

test("the book as a ladder, with the competitive price where it belongs", () => {
  renderPanels(EXCHANGE);
  expect(ladder()).toEqual(["BidsPriceAsks", "441", "spread 4", "240equilibrium 35", "531"]);
});

test("a price that is found stands in the gap; a book with one side says so", () => {
  renderPanels({ ...EXCHANGE, competitivePrice: 42 });
  expect(ladder()).toContain("spread 4equilibrium 42");
  cleanup();
  renderPanels({ ...EXCHANGE, asks: [], competitivePrice: null });
  expect(ladder()).toContain("one side is empty");
});

test("the engine is killed and a trader told to guess; one that is down cannot be killed", () => {
  const { act, select } = renderPanels(EXCHANGE);
  fireEvent.click(screen.getByRole("button", { name: "Kill the exchange" }));
  expect(act).toHaveBeenLastCalledWith({
    kind: "kill_process",
    target: "n1:matching_engine",
    reason: "kill",
  });
  const strategy = screen.getByRole("combobox", { name: "Strategy of agent_1" });
  fireEvent.change(strategy, { target: { value: "zero_intelligence" } });
  expect(act).toHaveBeenLastCalledWith({
    kind: "set_strategy",
    target: "n2:agent_1",
    strategy: "zero_intelligence",
  });
  fireEvent.click(screen.getByRole("button", { name: "agent_1" }));
  expect(select).toHaveBeenCalledWith("<n2.3>");
  cleanup();
  renderPanels({ ...EXCHANGE, pid: null });
  expect(screen.getByRole("button", { name: "Kill the exchange" })).toHaveProperty("disabled", true);
  expect(screen.getByText(/^The exchange is down; its order book is on disk\./)).toBeDefined();
});
