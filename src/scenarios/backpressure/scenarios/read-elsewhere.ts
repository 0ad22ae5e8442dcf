/**
 * read-elsewhere: 600 clients a second read a price that one server owns, and one in twenty changes it. They either call the
 * server or read a table that it maintains. The same clients go to three builds side by side: how loaded is the server, and
 * how stale are the reads?
 */

import { summaryIn } from "#analysis/catalog.ts";
import { createPrng } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { type Histogram, quantileOfHistogram } from "#beam/numeric/index.ts";
import { type ChildSpec, defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { LOAD_MODULES, loadMeterChild } from "../model/lane-children.ts";
import { CROWD } from "../model/names.ts";
import {
  BOARD_MODULES,
  type BoardPlan,
  BUILDS,
  type Build,
  priceFiguresChild,
} from "../model/price-board.ts";
import type { PriceFigures } from "../model/price-figures.ts";
import { readLanes } from "../readings/lanes.ts";
import { readPriceFigures } from "../readings/prices.ts";
import { LANES_NODE } from "./lanes.ts";

const MS_US = 1_000;
const FLAGS = { strategy: "rest_for_one", intensity: 10, period: 60 } as const;

const boardsRoot = defineSupervisor(
  "boards_root",
  (ctx, { plans }: { readonly plans: readonly BoardPlan[] }) => {
    const words = createPrng(ctx.draw("people"), "people").state();
    const boards = plans.map((plan): ChildSpec => {
      const start = ["supervisor", "start_link", ["board", { plan, words }, {}]] as const;
      return { id: `${plan.lane.name}_sup`, type: "supervisor", shutdown: "infinity", start: start as never };
    });
    return ["ok", [FLAGS, [loadMeterChild(), priceFiguresChild(), ...boards]]];
  },
);

type BoardArgs = { readonly plan: BoardPlan; readonly words: Int32Array };

const board = defineSupervisor("board", (_ctx, { plan, words }: BoardArgs) => {
  const { name, serviceUs } = plan.lane;
  const kept = { build: name, serviceUs, price: 0 };
  return [
    "ok",
    [
      FLAGS,
      [
        namedServer(name, kept, "price_server"),
        {
          id: "people",
          start: ["gen_server", "start_link", [CROWD, { plan, words, people: 0 } as never, {}]],
        },
      ],
    ],
  ];
});

function planOf(name: Build, parameters: ReadElsewhereParameters): BoardPlan {
  const number = (parameter: keyof ReadElsewhereParameters): number => Number(parameters[parameter]);
  return {
    build: name,
    lane: {
      name,
      ratePerSecond: number("peoplePerSecond"),
      byChance: true,
      serviceUs: Math.round(number("serviceMs") * MS_US),
      policy: "unbounded",
      waitingMax: 0,
      timeoutUs: 0,
    },
    changePercent: number("changePercent"),
    lookAfterUs: Math.round(number("lookAfterMs") * MS_US),
  };
}

function eachBuild(pick: (figures: PriceFigures) => number): ScenarioChart["read"] {
  return (nodes) => {
    const figures = readPriceFigures(nodes);
    const known = BUILDS.flatMap((build) => {
      const row = figures.get(build);
      return row === undefined ? [] : [[build, pick(row)] as const];
    });
    return Object.fromEntries(known);
  };
}

function p99Ms(histogram: Histogram): number {
  return Math.round(quantileOfHistogram(histogram, 0.99)) / MS_US;
}

/** A cumulative counter: the service time of the calls sent so far, in percent of a second. */
function workSent(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const percentOf = (calls: number, serviceUs: number): number => (calls * serviceUs) / (10 * MS_US);
  return Object.fromEntries(
    readLanes(nodes).map(({ plan, sent }) => [plan.name, percentOf(sent, plan.serviceUs)]),
  );
}

const CHARTS: readonly ScenarioChart[] = [
  { id: "work", title: "Offered load on the server", unit: "%", kind: "count", read: workSent },
  {
    id: "took",
    title: "p99 read latency, cumulative",
    unit: "ms",
    kind: "level",
    better: "lower",
    read: eachBuild(({ took }) => p99Ms(took)),
  },
  {
    id: "age",
    title: "p99 staleness, cumulative",
    unit: "ms",
    kind: "level",
    better: "lower",
    read: eachBuild(({ ages }) => p99Ms(ages)),
  },
  {
    id: "misled",
    title: "Read-your-writes violations",
    unit: "per s",
    kind: "count",
    better: "lower",
    read: eachBuild(({ misled }) => misled),
  },
];

const PARAMETERS = [
  { name: "peoplePerSecond", title: "Requests per second", initial: 600, min: 1, max: 2_000 },
  { name: "changePercent", title: "Writes (% of requests)", initial: 5, min: 0, max: 100 },
  {
    name: "serviceMs",
    title: "Service time (ms)",
    initial: 2,
    min: 0.1,
    max: 1_000,
  },
  {
    name: "lookAfterMs",
    title: "Delay before reading one's own write (ms)",
    initial: 0,
    min: 0,
    max: 1_000,
  },
] as const satisfies readonly ParameterSpec[];

type ReadElsewhereParameters = ParametersOf<typeof PARAMETERS>;

export const readElsewhere: Scenario<ReadElsewhereParameters> = {
  ...summaryIn(manifest, "read-elsewhere"),
  ...LANES_NODE,
  parameters: PARAMETERS,
  campaignParameters: { peoplePerSecond: 60, serviceMs: 20 },
  charts: CHARTS,
  checkers: SUPERVISION_CHECKERS,
  code: () => [...PLATFORM_MODULES, ROOT, boardsRoot, board, ...LOAD_MODULES, ...BOARD_MODULES],
  boot: (_node, parameters) => [
    "root",
    "start",
    ["boards_root", { plans: BUILDS.map((build) => planOf(build, parameters)) } as never],
  ],
};
