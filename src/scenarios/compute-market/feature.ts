/** The platform's agents have to buy their training time and each other's models. */

import { defineSupervisor, namedServer, namedSupervisor } from "#beam/otp/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import {
  type ClusterExtension,
  nameScores,
  type PlatformFeature,
  type PlatformSetup,
} from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers/index.ts";
import { manifest } from "./manifest.ts";
import { auctionModule } from "./model/auction.ts";
import { bidderModule } from "./model/bidder.ts";
import { marketDataModule, READ_MARKET } from "./model/market-data.ts";
import { PRICING_MODULES } from "./model/pricing-calculator.ts";
import { reputationModule, SCAN_REPUTATIONS } from "./model/reputation-server.ts";
import { type RoleSetup, traderRole } from "./model/role.ts";
import { auctionManagerModule } from "./model/round-scheduler.ts";
import { taskSupervisorModule } from "./model/tasks.ts";
import { sampleOf } from "./model/valuation.ts";
import {
  AUCTION_MANAGER,
  ECONOMY,
  ECONOMY_TASKS,
  MARKET_DATA,
  PRICING_CALCULATOR,
  REPUTATION,
} from "./names.ts";
import { type ComputeMarketParameters, PARAMETERS, roundUsOf, settingsOf } from "./parameters.ts";
import { economyResults, summarizeEconomy, takeEconomySample } from "./readings/summary.ts";
import { createEconomyMachine } from "./rules/machine.ts";
import { en } from "./text/en.ts";

const SERVERS = [MARKET_DATA, REPUTATION, PRICING_CALCULATOR, AUCTION_MANAGER];

const economySupervisor = defineSupervisor(ECONOMY, () => {
  const servers = SERVERS.map((name) => namedServer(name));
  return [
    "ok",
    [{ strategy: "one_for_one", intensity: 30, period: 10 }, [namedSupervisor(ECONOMY_TASKS), ...servers]],
  ];
});

function cluster({ parameters, task }: PlatformSetup<ComputeMarketParameters>): ClusterExtension {
  const roundUs = roundUsOf(parameters);
  return {
    modules: [
      economySupervisor,
      taskSupervisorModule,
      marketDataModule(roundUs),
      reputationModule,
      ...PRICING_MODULES,
      auctionManagerModule(roundUs),
      auctionModule,
      bidderModule,
    ],
    children: () => [namedSupervisor(ECONOMY)],
    services: SERVERS.map((name) => ({ name, dependsOn: name === PRICING_CALCULATOR ? [] : [CONSENSUS] })),
    machines: [createEconomyMachine(settingsOf(parameters))],
    operations: [READ_MARKET, SCAN_REPUTATIONS],
    role: traderRole({
      slotValue: parameters.slotValue as RoleSetup["slotValue"],
      sample: sampleOf(task.heldOut),
      sharing: parameters.sharing as RoleSetup["sharing"],
    }),
  };
}

export const FEATURE: PlatformFeature<ComputeMarketParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  campaignParameters: { nodes: 3, taskEveryMs: 500, slots: 2 },
  cluster,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sample: takeEconomySample,
  results: economyResults,
  keyResults: ["rounds", "auctionPrice", "resalePrice", "efficiency", "modelsSold", "rules"],
  summarize(nodes) {
    const economy = summarizeEconomy(nodes);
    return {
      economy: economy && { ...economy, agents: economy.agents.map((one) => nameScores(nodes, one)) },
    };
  },
};
