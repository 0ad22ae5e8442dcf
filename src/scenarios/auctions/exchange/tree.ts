/** The supervision trees of an exchange: its matching engine on one node, traders on the others. */

import type { ChildSpec } from "#beam/otp/index.ts";
import { defineSupervisor, namedServer } from "#beam/otp/index.ts";
import { type EnginePlan, matchingEngineModule, type TraderSeat } from "./matching-engine.ts";
import { MATCHING_ENGINE, TRADER } from "./names.ts";
import { type TraderPlan, traderModule } from "./trader.ts";

export const EXCHANGE_HALL = "exchange_hall";
export const TRADING_DESK = "trading_desk";

/**
 * Starting balances: credits for many periods, and about as many units as a trader has jobs of any value. Nothing refills
 * them, so an unlucky trader can run out after hours.
 */
const FIRST_CREDITS = 20_000;
const FIRST_UNITS = 10;

const server = (module: string, plan: EnginePlan | TraderPlan, name = module): ChildSpec =>
  namedServer(name, plan as never, module);

const FLAGS = { strategy: "one_for_one", intensity: 10, period: 10 } as const;

const hall = defineSupervisor(EXCHANGE_HALL, (_ctx, seats: readonly TraderSeat[]) => {
  const each = (amount: number) => Object.fromEntries(seats.map(({ name }) => [name, amount]));
  const plan = { seats, credits: each(FIRST_CREDITS), units: each(FIRST_UNITS) };
  return ["ok", [FLAGS, [server(MATCHING_ENGINE, plan)]]];
});

const desk = defineSupervisor(TRADING_DESK, (_ctx, traders: readonly TraderPlan[]) => [
  "ok",
  [FLAGS, traders.map((trader) => server(TRADER, trader, trader.name))],
]);

/** All modules of an exchange; list them in a scenario's code. */
export const EXCHANGE_MODULES = [hall, desk, matchingEngineModule, traderModule];
