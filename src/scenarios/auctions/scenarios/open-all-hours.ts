/**
 * open-all-hours: eight agents hold GPU hours for later and trade them among themselves on an exchange that never closes. Every
 * 15 s their jobs change, and with them who should hold how many. Some of the agents name prices at random.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Node } from "#beam/kernel/index.ts";
import { PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { EXCHANGE_CHECKERS } from "../checkers/exchange.ts";
import {
  EXCHANGE_HALL,
  EXCHANGE_MODULES,
  MATCHING_ENGINE,
  TRADING_DESK,
  type TraderPlan,
} from "../exchange/index.ts";
import { manifest } from "../manifest.ts";
import { exchangeFigures, readExchange, tradedPrice } from "../readings/exchange.ts";
import { whoGetsTheGpu } from "./who-gets-the-gpu.ts";

const EXCHANGE_NODE = 0;
const TRADERS_PER_NODE = 2;
const NODES = 5;

const SEATS = Array.from({ length: (NODES - 1) * TRADERS_PER_NODE }, (_, i) => ({
  name: `agent_${i + 1}`,
  node: 1 + Math.floor(i / TRADERS_PER_NODE),
}));

function priceLines(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const exchange = readExchange(nodes);
  if (exchange === undefined) return {};
  const [traded, figures] = [tradedPrice(exchange.clearing), exchangeFigures(exchange)];
  return {
    ...(traded === undefined ? {} : { traded }),
    ...(figures === undefined ? {} : { competitive: figures.competitivePrice }),
  };
}

function gainLine(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const exchange = readExchange(nodes);
  const figures = exchange === undefined ? undefined : exchangeFigures(exchange);
  return figures === undefined ? {} : { "gained ÷ possible": figures.gainShare };
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "price",
    title: "Price per GPU hour",
    unit: "credits",
    kind: "level",
    read: priceLines,
    limits: ["competitive"],
  },
  {
    id: "gains",
    title: "Efficiency (share of the possible gains from trade)",
    unit: "",
    kind: "level",
    better: "higher",
    read: gainLine,
  },
];

/** Alternates random and learning traders, as far as there are enough of both. */
function traderPlans(node: number, parameters: OpenAllHoursParameters): readonly TraderPlan[] {
  const guessing = Number(parameters.guessing);
  const order = [...SEATS.filter((_, i) => i % 2 === 0), ...SEATS.filter((_, i) => i % 2 === 1)];
  return SEATS.filter((seat) => seat.node === node).map((seat) => ({
    name: seat.name,
    exchange: { name: MATCHING_ENGINE, node: EXCHANGE_NODE },
    strategy: order.indexOf(seat) < guessing ? "zero_intelligence" : "zip",
  }));
}

const PARAMETERS = [
  {
    name: "guessing",
    title: "Zero-intelligence traders (of 8)",
    initial: SEATS.length / 2,
    min: 0,
    max: SEATS.length,
    isWhole: true,
  },
] as const satisfies readonly ParameterSpec[];

type OpenAllHoursParameters = ParametersOf<typeof PARAMETERS>;

export const openAllHours: Scenario<OpenAllHoursParameters> = {
  ...(whoGetsTheGpu as Scenario),
  ...summaryIn(manifest, "open-all-hours"),
  nodes: NODES,
  parameters: PARAMETERS,
  charts: CHARTS,
  checkers: [...EXCHANGE_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => [...PLATFORM_MODULES, ROOT, ...EXCHANGE_MODULES],
  boot: (node, parameters) =>
    node === EXCHANGE_NODE
      ? ["root", "start", [EXCHANGE_HALL, SEATS]]
      : ["root", "start", [TRADING_DESK, traderPlans(node, parameters)]],
};
