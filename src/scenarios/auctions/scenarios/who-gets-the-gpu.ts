/**
 * who-gets-the-gpu: every second a hundred units of GPU time are given to six agents that want about twice as many. A rule says
 * who gets them and what they cost; the first agent may lie about what its jobs are worth.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Node } from "#beam/kernel/index.ts";
import { PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { ACTIONS } from "../actions.ts";
import {
  AUCTIONEER,
  type AuctioneerPlan,
  type BidderPlan,
  HOURS,
  MARKET_GUESTS,
  MARKET_HALL,
  MARKET_MODULES,
  RULES,
  type Rule,
} from "../auction/index.ts";
import { MARKET_CHECKERS } from "../checkers/index.ts";
import { manifest } from "../manifest.ts";
import { figuresOf, type RoundFigures, readMarket } from "../readings/market.ts";

const MARKET_NODE = 0;
const AGENTS_PER_NODE = 2;
const NODES = 4;
/** The reserve price, so that priced mechanisms never give a unit away. */
const RESERVE = 1;

const SEATS = Array.from({ length: (NODES - 1) * AGENTS_PER_NODE }, (_, i) => ({
  name: `agent_${i + 1}`,
  node: 1 + Math.floor(i / AGENTS_PER_NODE),
}));

/** One line with a figure of the newest round; none while there is no such round. */
function ofRound(line: string, pick: (figures: RoundFigures) => number | undefined): ScenarioChart["read"] {
  return (nodes) => {
    const market = readMarket(nodes);
    const figures = market === undefined ? undefined : figuresOf(market);
    const value = figures === undefined ? undefined : pick(figures);
    return value === undefined ? {} : { [line]: value };
  };
}

function gains(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const agents = readMarket(nodes)?.agents ?? [];
  return Object.fromEntries(agents.map((agent) => [agent.name, agent.gains.surplus]));
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "price",
    title: "Mean price per unit",
    unit: "credits",
    kind: "level",
    read: ofRound("price", (round) => round.pricePerUnit),
  },
  {
    id: "welfare",
    title: "Efficiency (share of the optimal welfare)",
    unit: "",
    kind: "level",
    better: "higher",
    read: ofRound("welfare ÷ optimum", (round) => round.efficiency),
  },
  {
    id: "fairness",
    title: "Fairness (Jain's index)",
    unit: "",
    kind: "level",
    better: "higher",
    read: ofRound("Jain's index", (round) => round.jainIndex),
  },
  {
    id: "surplus",
    title: "Cumulative surplus (value minus payments)",
    unit: "credits",
    kind: "level",
    read: gains,
  },
];

function hallPlan(parameters: WhoGetsTheGpuParameters): AuctioneerPlan {
  const lot = { supply: Number(parameters.supply ?? HOURS), reserve: RESERVE };
  return { rule: parameters.mechanism as Rule, lot, seats: SEATS };
}

function guestPlans(node: number, parameters: WhoGetsTheGpuParameters): readonly BidderPlan[] {
  return SEATS.filter((seat) => seat.node === node).map(({ name }) => ({
    name,
    market: { name: AUCTIONEER, node: MARKET_NODE },
    shadePercent: name === SEATS[0]?.name ? Number(parameters.lie) : 0,
  }));
}

const PARAMETERS = [
  { name: "mechanism", title: "Allocation rule", initial: "uniform_price", choices: RULES },
  { name: "lie", title: "Bid shading of agent_1 (%)", initial: 0, min: 0, max: 99 },
  { name: "supply", title: "Supply (GPU units per second)", initial: 100, min: 0, max: 500, isWhole: true },
] as const satisfies readonly ParameterSpec[];

export type WhoGetsTheGpuParameters = ParametersOf<typeof PARAMETERS>;

export const whoGetsTheGpu: Scenario<WhoGetsTheGpuParameters> = {
  ...summaryIn(manifest, "who-gets-the-gpu"),
  nodes: NODES,
  link: { latencyUs: { kind: "shifted_exponential", shift: 1_000, mean: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 2,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: [],
  charts: CHARTS,
  actions: ACTIONS,
  checkers: [...MARKET_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [...PLATFORM_MODULES, ROOT, ...MARKET_MODULES],
  boot: (node, parameters) =>
    node === MARKET_NODE
      ? ["root", "start", [MARKET_HALL, hallPlan(parameters)]]
      : ["root", "start", [MARKET_GUESTS, guestPlans(node, parameters)]],
};
