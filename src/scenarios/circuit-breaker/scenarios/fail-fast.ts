/**
 * fail-fast: three shops, each on a node of its own, ask the same two services over a pool of 20 connections. After a few seconds
 * the reviews no longer answer. The first shop just waits, the second tries again, the third has a circuit breaker and shows
 * the last reviews it got. The stock is healthy all the time: who can still sell?
 */

import { summaryIn } from "#analysis/catalog.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { circuitChild, circuitModule } from "#foundation/circuit-breaker/index.ts";
import { poolChild, poolModule } from "#foundation/pool/index.ts";
import { meterChild, meterModule } from "#foundation/telemetry/index.ts";
import { ACTIONS } from "../actions.ts";
import { manifest } from "../manifest.ts";
import { CONNECTIONS, SHOP_CHARTS, SHOP_MODULES, SHOPS, type ShopPlan } from "../model/fail-fast-shop.ts";
import { REVIEWS } from "../model/names.ts";

const MS_US = 1_000;

const shopRoot = defineSupervisor("shop_root", (_ctx, plan: ShopPlan) => [
  "ok",
  [
    { strategy: "one_for_one", intensity: 10, period: 60 },
    [
      meterChild(),
      circuitChild(),
      poolChild(CONNECTIONS, { size: plan.connections }),
      namedServer("stock", plan.stock, "shop_service"),
      namedServer(REVIEWS, plan.reviews, "shop_service"),
      namedServer("shop", plan),
    ],
  ],
]);

function planOf(node: number, parameters: FailFastParameters): ShopPlan {
  const number = (name: keyof FailFastParameters): number => Number(parameters[name]);
  const fromUs = Math.round(number("sickFromS") * SECOND_US);
  return {
    kind: SHOPS[node] ?? "waits",
    pagesPerSecond: number("pagesPerSecond"),
    connections: number("connections"),
    timeoutUs: Math.round(number("timeoutMs") * MS_US),
    retries: number("retries"),
    stock: { answerUs: 10 * MS_US, sickUs: null },
    reviews: { answerUs: 10 * MS_US, sickUs: [fromUs, fromUs + Math.round(number("sickForS") * SECOND_US)] },
  };
}

const PARAMETERS = [
  {
    name: "pagesPerSecond",
    title: "Pages per second in each shop",
    initial: 50,
    min: 1,
    max: 500,
  },
  { name: "connections", title: "Connection pool size", initial: 20, min: 1, max: 500, isWhole: true },
  { name: "timeoutMs", title: "Call timeout (ms)", initial: 1_000, min: 20, max: 10_000 },
  { name: "retries", title: "Retries of the second shop", initial: 3, min: 0, max: 10, isWhole: true },
  { name: "sickFromS", title: "Start of the review outage (s)", initial: 5, min: 0, max: 3_600 },
  { name: "sickForS", title: "Outage duration (s)", initial: 20, min: 0, max: 3_600 },
] as const satisfies readonly ParameterSpec[];

type FailFastParameters = ParametersOf<typeof PARAMETERS>;

export const failFast: Scenario<FailFastParameters> = {
  ...summaryIn(manifest, "fail-fast"),
  nodes: SHOPS.length,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 16,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  campaignParameters: { pagesPerSecond: 10, connections: 4, sickFromS: 2, sickForS: 3 },
  resources: [],
  charts: SHOP_CHARTS,
  actions: ACTIONS,
  checkers: SUPERVISION_CHECKERS,
  code: () => [...PLATFORM_MODULES, ROOT, shopRoot, meterModule, circuitModule, poolModule, ...SHOP_MODULES],
  boot: (node, parameters) => ["root", "start", ["shop_root", planOf(node, parameters)]],
};
