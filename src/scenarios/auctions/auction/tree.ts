/**
 * The supervision trees of a market: ledger and auctioneer on one node, agents on the others.
 *
 * The auctioneer depends on the ledger, so when the ledger exits both restart (`rest_for_one`). Agents restart independently.
 */

import type { ChildSpec } from "#beam/otp/index.ts";
import { defineSupervisor, namedServer } from "#beam/otp/index.ts";
import { TREASURY } from "./allowance.ts";
import { type AuctioneerPlan, auctioneerModule } from "./auctioneer.ts";
import { type BidderPlan, bidderModule } from "./bidder.ts";
import { type LedgerPlan, ledgerModule } from "./ledger.ts";
import { AUCTIONEER, BIDDER, LEDGER } from "./names.ts";

export const MARKET_HALL = "market_hall";
export const MARKET_GUESTS = "market_guests";

/** Large enough that an agent's balance never limits its bids. */
const FIRST_CREDITS = 20_000;
const ALLOWANCE = 1_500;
const TREASURE = 1_000_000;

const server = (module: string, plan: LedgerPlan | AuctioneerPlan | BidderPlan, name = module): ChildSpec =>
  namedServer(name, plan as never, module);

const hall = defineSupervisor(MARKET_HALL, (_ctx, plan: AuctioneerPlan) => {
  const agents = plan.seats.map(({ name }) => [name, FIRST_CREDITS] as const);
  const accounts = { [TREASURY]: TREASURE, ...Object.fromEntries(agents) };
  const children = [server(LEDGER, { accounts, allowance: ALLOWANCE }), server(AUCTIONEER, plan)];
  return ["ok", [{ strategy: "rest_for_one", intensity: 10, period: 10 }, children]];
});

const guests = defineSupervisor(MARKET_GUESTS, (_ctx, agents: readonly BidderPlan[]) => [
  "ok",
  [
    { strategy: "one_for_one", intensity: 10, period: 10 },
    agents.map((agent) => server(BIDDER, agent, agent.name)),
  ],
]);

/** All modules of a market; list them in a scenario's code. */
export const MARKET_MODULES = [hall, guests, ledgerModule, auctioneerModule, bidderModule];
