/** The resale market. A few slots are granted free in turn, and whoever values one less than another agent sells it. */

import { sum } from "../../../engine/numeric/index.ts";
import { worthOf } from "../../../scenarios/ml/auctions/index.ts";
import { BUGS, type Bugs } from "../names.ts";
import { MARKET_MAKER, tryPay } from "./ledger.ts";
import { makerQuotes, observeTrades, type Quote } from "./market-maker.ts";
import { clearCall, matchContinuously } from "./matching.ts";
import { type BidResult, type Economy, type Trade, updateTrader } from "./state.ts";

/** `held` counts the slots of this round, with the granted one. */
type Holder = BidResult & { readonly isGranted: boolean; readonly held: number };

function holdersOf({ auction: { results }, settings: { grants }, round }: Economy): readonly Holder[] {
  const names = results.map(({ agent }) => agent).sort();
  const granted = names.filter((_, i) => (i + round * grants) % names.length < grants);
  return results.map((result) => {
    const isGranted = granted.includes(result.agent);
    return { ...result, isGranted, held: result.units + Number(isGranted) };
  });
}

/** Limit prices follow from the agent's bids: for one more slot, and for giving up its last. */
function quotesOf({ agent: trader, bids, held, isGranted }: Holder): readonly Quote[] {
  const next = bids[held];
  return [
    ...(next === undefined ? [] : [{ trader, side: "buy", price: next } as const]),
    ...(isGranted ? [{ trader, side: "sell", price: (bids[held - 1] ?? 0) + 1 } as const] : []),
  ];
}

/** What a trader's trades add up to: slots bought less slots sold, and credits paid less credits received. */
function netOf(trades: readonly Trade[], trader: string): { readonly slots: number; readonly paid: number } {
  const sign = ({ buy, sell }: Trade): number =>
    Number(buy.trader === trader) - Number(sell.trader === trader);
  return { slots: sum(trades.map(sign)), paid: sum(trades.map((trade) => sign(trade) * trade.price)) };
}

function deliver(
  economy: Economy,
  { agent, values, units, held }: Holder,
  trades: readonly Trade[],
): Economy {
  const { slots, paid } = netOf(trades, agent);
  const issued = { ...economy, slotsIssued: economy.slotsIssued + held - units };
  return updateTrader(issued, agent, (trader) => ({
    slots: trader.slots + held - units + slots,
    surplus: trader.surplus + worthOf(values, held + slots) - worthOf(values, units) - paid,
  }));
}

export function runResale(before: Economy, bugs: Bugs): Economy {
  const rule = before.settings.exchange;
  const holders = holdersOf(before);
  const quotes = [...makerQuotes(before, bugs), ...holders.flatMap(quotesOf)];
  const orders = quotes.map((quote, id) => ({ ...quote, id, units: 1 }));
  const matched = rule === "call_market" ? clearCall(orders) : matchContinuously(orders);
  let economy = before;
  const trades: Trade[] = [];
  for (const trade of bugs.includes(BUGS.stopsAfterOneTrade) ? matched.slice(0, 1) : matched) {
    const paid = tryPay(economy, trade.buy.trader, trade.sell.trader, trade.price);
    if (paid !== undefined) trades.push(trade);
    economy = paid ?? economy;
  }
  const inventory = before.maker.inventory + netOf(trades, MARKET_MAKER).slots;
  const maker = observeTrades({ ...before.maker, inventory }, trades);
  const delivered = holders.reduce((next, holder) => deliver(next, holder, trades), economy);
  return { ...delivered, session: { rule, orders, trades }, maker };
}
