/** rate-limiting: three nodes with one algorithm each, the same limit and the same bursts. */

import { summaryIn } from "#analysis/catalog.ts";
import { defineSupervisor, namedServer, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { rateLimiterChild, rateLimiterModule } from "#foundation/rate-limiter/index.ts";
import { ACTIONS } from "../actions.ts";
import { burstBounded } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { measureBursts } from "../model/bursts.ts";
import { ALGORITHMS, type GatewayOptions, gatewayModule } from "../model/gateway.ts";
import { GATEWAY } from "../model/names.ts";
import { en } from "../text/en.ts";

/** rest_for_one: a new limiter has lost its counts, so the gateway starts again with it. */
const supervisor = defineSupervisor("gateway_sup", (_ctx, options: GatewayOptions) => [
  "ok",
  [
    { strategy: "rest_for_one", intensity: 10, period: 5 },
    [rateLimiterChild(), namedServer(GATEWAY, options)],
  ],
]);

const PARAMETERS = [
  { name: "limit", title: "Requests allowed per second", initial: 10, min: 1, max: 200, isWhole: true },
  { name: "burstSize", title: "Requests per burst", initial: 40, min: 0, max: 1_000, isWhole: true },
] as const satisfies readonly ParameterSpec[];

type RateLimitingParameters = ParametersOf<typeof PARAMETERS>;

const rateLimiting: Scenario<RateLimitingParameters> = {
  ...summaryIn(manifest, "rate-limiting"),
  nodes: ALGORITHMS.length,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: [],
  checkers: [burstBounded, ...SUPERVISION_CHECKERS],
  actions: ACTIONS,
  measure: measureBursts,
  messages: { en },
  code: () => [...PLATFORM_MODULES, ROOT, supervisor, rateLimiterModule, gatewayModule],
  boot: (node, { limit, burstSize }) => [
    "root",
    "start",
    [supervisor.name, { policy: ALGORITHMS[node]?.policy, limit, burstSize }],
  ],
};

export const SCENARIOS: readonly Scenario[] = [rateLimiting];
