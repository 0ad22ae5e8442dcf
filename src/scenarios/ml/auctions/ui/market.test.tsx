// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import type { MarketAgentRow, MarketAssigns, MarketRound } from "../view/market-assigns.ts";
import { bidBands, roundSentence, shadesWith } from "./market-messages.ts";
import { PageComponent } from "./market-page.tsx";

afterEach(cleanup);

const AGENT: MarketAgentRow = {
  name: "agent_1",
  node: "n2",
  pid: "<n2.3>",
  target: "n2:agent_1",
  shadePercent: 0,
  balance: 12_000,
  wanted: 2,
  units: 1,
  payment: 8,
  surplus: 340,
};

const ROUND: MarketRound = {
  number: 7,
  rule: "uniform_price",
  supply: 2,
  sold: 2,
  revenue: 16,
  price: 8,
  voidReason: null,
  efficiency: 1,
  jainIndex: 1,
  bids: [
    { agent: 1, credits: 31, won: true },
    { agent: 0, credits: 12, won: true },
    { agent: 0, credits: 8, won: false },
  ],
  hours: null,
};

const MARKET: MarketAssigns = {
  rule: "uniform_price",
  rules: ["equal_share", "uniform_price"],
  target: "n1:auctioneer",
  order: ["agent_1", "agent_2"],
  agents: {
    agent_1: AGENT,
    agent_2: { ...AGENT, name: "agent_2", pid: null, target: "n2:agent_2", surplus: null },
  },
  round: ROUND,
  path: { timeS: [], prices: [], wanted: [] },
  timeS: [],
  series: {},
  exchange: null,
};

function renderPage(assigns: MarketAssigns) {
  const [act, select] = [vi.fn(), vi.fn()];
  const fixed = {
    params: {},
    setParams: vi.fn(),
    drawTimeUs: () => 0,
    playing: true,
    theme: "light",
  } as const;
  render(<PageComponent assigns={assigns} selection={null} select={select} act={act} {...fixed} />);
  return { act, select };
}

test("says how the round went, and changes the rule and what an agent says", () => {
  const { act, select } = renderPage(MARKET);
  expect(screen.getByText(/^Round 7: 2 of 2 units allocated for 8.credits each\.$/)).toBeDefined();
  fireEvent.change(screen.getByRole("combobox", { name: "Rule" }), { target: { value: "equal_share" } });
  expect(act).toHaveBeenLastCalledWith({ kind: "set_rule", target: "n1:auctioneer", rule: "equal_share" });
  const honesty = screen.getByRole("combobox", { name: "Bid strategy of agent_1" });
  fireEvent.change(honesty, { target: { value: "20" } });
  expect(act).toHaveBeenLastCalledWith({ kind: "shade_bids", target: "n2:agent_1", percent: 20 });
  fireEvent.click(screen.getByRole("button", { name: "agent_1" }));
  expect(select).toHaveBeenCalledWith("<n2.3>");
});

test("an agent that is down cannot be told anything", () => {
  renderPage(MARKET);
  const row = screen.getByRole("row", { name: /agent_2 is down/ });
  expect(within(row).getByRole("combobox")).toHaveProperty("disabled", true);
});

test("the bids are there as a table", () => {
  renderPage(MARKET);
  fireEvent.click(screen.getByRole("button", { name: /^Show as table/ }));
  const rows = within(screen.getByRole("region", { name: /as a table$/ })).getAllByRole("row");
  expect(rows.map(({ textContent }) => textContent)).toEqual([
    "credits bidunits demandedunits won",
    "31 to 4011",
    "11 to 2011",
    "1 to 1010",
  ]);
});

test("a run without a market says where there is one", () => {
  renderPage({ ...MARKET, rule: null, round: null });
  expect(screen.getByText("No market is running")).toBeDefined();
});

test("sentences of other rounds", () => {
  const said = (more: Partial<MarketRound>) =>
    roundSentence({ ...ROUND, price: null, ...more }).replaceAll("\u00a0", " ");
  expect(said({ revenue: 15 })).toBe("Round 7: 2 of 2 units allocated for 7.50 credits on average.");
  expect(said({ revenue: 0 })).toBe("Round 7: 2 of 2 units allocated free of charge.");
  expect(said({ voidReason: "no_answer" })).toContain("void: the ledger did not answer in time");
  expect(shadesWith(25)).toEqual([0, 10, 20, 25, 30, 50]);
  expect(bidBands([{ agent: 0, credits: 10, won: true }])).toEqual([{ from: 1, to: 10, wanted: 1, won: 1 }]);
});

test("where hours are sold, it says who got which, and which were paid for nothing", () => {
  const hours = [
    { agent: "agent_1", places: [0, 1], isWhole: true },
    { agent: "agent_2", places: [4], isWhole: false },
  ];
  renderPage({ ...MARKET, round: { ...ROUND, bids: [], hours } });
  const grid = within(screen.getByRole("figure", { name: "Allocation of hours" }));
  expect(grid.getByRole("row", { name: /^agent_1/ }).textContent).toBe("agent_1runsruns");
  expect(grid.getByRole("row", { name: /^agent_2/ }).textContent).toBe("agent_2unusable");
});
