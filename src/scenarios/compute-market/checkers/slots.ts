/** Invariants of the markets for training slots. */

import { pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { type AgentState, readServerState } from "#mabeam/platform/index.ts";
import { worthOf } from "../../auctions/index.ts";
import { readEconomy } from "../readings/economy.ts";
import { supplyOf } from "../rules/bundle-auction.ts";
import { INVENTORY_MAX } from "../rules/market-maker.ts";
import type { Economy } from "../rules/state.ts";
import { economyChecker, joinEconomyChanges } from "./economy-checker.ts";

export const auctionIsSound = economyChecker(
  {
    id: "slot_auction_sound",
    title:
      "An auction sells at most its supply, nobody pays more than its bid, and under VCG no misreport gains",
    source: "Vickrey 1961",
    appliesTo: ({ auction }) => auction.results.length > 0,
  },
  ({ round, auction: { rule, supply, isFree, results } }) => {
    const sold = sum(results.map(({ units }) => units));
    if (sold > supply) return `round ${round} sold ${sold} of ${pluralize(supply, "slot")}`;
    for (const { agent, bids, units, payment, misreportGain, bundle } of results) {
      const bid = bundle?.bid ?? worthOf(bids, units);
      if (payment > bid)
        return `in round ${round} ${agent} paid ${payment} for slots for which it bid ${bid}`;
      if ((rule === "vcg" || rule === "combinatorial") && !isFree && misreportGain > 0)
        return `in round ${round} ${agent} gained ${misreportGain} by misreporting`;
    }
    return undefined;
  },
);

export const bundlesAreFeasible = economyChecker(
  {
    id: "bundles_feasible",
    title: "A combinatorial auction awards only bundles that were bid for, and at most its supply of data",
    source: "the winner determination problem",
    appliesTo: ({ auction }) => auction.results.some(({ bundle }) => bundle !== undefined),
  },
  ({ round, auction: { supply, results } }) => {
    for (const { agent, bundle, bundles = [], units } of results)
      if (bundle !== undefined && !bundles.some(({ slots, data }) => slots === units && data === bundle.data))
        return `in round ${round} ${agent} got a bundle for which it had not bid`;
    const [sold, { data }] = [sum(results.map(({ bundle }) => bundle?.data ?? 0)), supplyOf(supply)];
    return sold > data ? `round ${round} sold ${sold} of ${data} batches of data` : undefined;
  },
);

export const resaleClears = economyChecker(
  {
    id: "resale_market_clears",
    title:
      "Trades respect both limits, a call market has one price, and no unfilled bid reaches an unfilled ask",
    source: "the definition of a double auction",
    appliesTo: ({ session }) => session.orders.length > 0,
  },
  ({ round, session: { rule, orders, trades } }) => {
    const unfair = trades.find(
      ({ buy, sell, price }) => price > buy.price || price < sell.price || buy.trader === sell.trader,
    );
    if (unfair !== undefined)
      return `in round ${round} ${unfair.buy.trader} bought from ${unfair.sell.trader} at ${unfair.price}`;
    if (rule === "call_market" && new Set(trades.map(({ price }) => price)).size > 1)
      return `the call market of round ${round} has more than one price`;
    const left = orders.filter(({ id }) => !trades.some(({ buy, sell }) => buy.id === id || sell.id === id));
    const prices = (wanted: string) => left.filter(({ side }) => side === wanted).map(({ price }) => price);
    const [bid, ask] = [Math.max(...prices("buy")), Math.min(...prices("sell"))];
    return bid >= ask ? `round ${round} left a bid of ${bid} and an ask of ${ask} unmatched` : undefined;
  },
);

export const makerIsCovered = economyChecker(
  {
    id: "market_maker_covered",
    title: "The market maker stays within its inventory limits, and trading neither makes nor loses a slot",
    source: "the market maker's contract",
  },
  ({ maker: { inventory }, traders, slotsIssued }) => {
    if (inventory < 0 || inventory > INVENTORY_MAX)
      return `the market maker holds ${pluralize(inventory, "slot")}`;
    const held = inventory + sum(Object.values(traders).map(({ slots }) => slots));
    return held === slotsIssued ? undefined : `${slotsIssued} slots were issued, but ${held} are held`;
  },
);

function unpaidTraining(node: Node, { traders }: Economy): string | undefined {
  for (const [agent, { slots }] of Object.entries(traders)) {
    const tasks = readServerState<AgentState>(node, agent)?.learnt.tasks ?? 0;
    if (tasks > slots)
      return `${agent} has trained for ${pluralize(tasks, "task")} with ${pluralize(slots, "slot")}`;
  }
  return undefined;
}

export const trainingIsPaid: Checker = {
  id: "training_paid_for",
  title: "No agent has trained for more tasks than it has acquired slots",
  source: "the compute market's contract",
  create(world) {
    const changes = joinEconomyChanges(world);
    // An agent may come from a node that is further in the log, so only the newest round says what it may have.
    const newest = new Cell(readEconomy(world.nodes)?.round ?? 0);
    return watch({
      memory: [changes, newest],
      subscriptions: [changes.subscription],
      look(node, compared) {
        const economy = changes.change?.after;
        if (economy === undefined || economy.round < newest.value) return undefined;
        newest.value = economy.round;
        compared();
        return unpaidTraining(node, economy);
      },
    });
  },
};
