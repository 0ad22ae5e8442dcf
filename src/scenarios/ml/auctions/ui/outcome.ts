/** What the last round or the latest trades came to, in one sentence, and what to try next. */

import { listed, percentText } from "../../../../engine/base/index.ts";
import type { Action } from "../../../../host/protocol.ts";
import type { TopicOutcome } from "../../../../web/picture/contract.ts";
import { formatCount } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type {
  ExchangeAssigns,
  HoursRow,
  HoursSale,
  MarketAssigns,
  MarketRound,
} from "../view/market-assigns.ts";
import { roundSentence, ruleWords } from "./market-messages.ts";

const SHADE_PERCENT = 30;

export function outcomeOf({ exchange, round, rule, agents }: MarketAssigns): TopicOutcome {
  if (exchange !== null) return exchangeOutcome(exchange);
  if (rule === null) return { tone: "bad", text: "The auctioneer is down, so nothing is sold." };
  if (round === null)
    return { tone: "pending", text: "The agents bid for GPU time. A round closes every second." };
  if (round.voidReason !== null) return { tone: "warning", text: roundSentence(round) };
  if (round.sales !== null) return hoursOutcome(round, round.sales);
  if (round.shading === null || round.revenue === 0) return allocationOutcome(round);
  const { agent, surplus, truthfulSurplus } = round.shading;
  const gain = surplus - truthfulSurplus;
  const effect =
    gain === 0
      ? "changed nothing for it"
      : `${gain > 0 ? "gained" : "cost"} it ${counted(Math.abs(gain), "credit")}`;
  return {
    tone: gain > 0 ? "warning" : gain < 0 ? "good" : "neutral",
    text: `${ruleWords(round.rule).name}: ${agent} bid ${agents[agent]?.shadePercent}% below its values, which ${effect} in round ${round.number}.`,
  };
}

/** The jobs that did not run although a less valuable one did. */
export function passedOver({ bids }: MarketRound): number {
  const lowest = bids.findLast(({ won }) => won)?.credits ?? Number.POSITIVE_INFINITY;
  return bids.filter(({ won, credits }) => !won && credits > lowest).length;
}

function allocationOutcome(round: MarketRound): TopicOutcome {
  const { name } = ruleWords(round.rule);
  const value = `${percentText(round.efficiency)} of the possible value`;
  const skipped = passedOver(round);
  return skipped > 0
    ? {
        tone: "warning",
        text: `${name}: ${counted(skipped, "job")} had to give way to less valuable ones, so round ${round.number} made ${value}.`,
      }
    : {
        tone: "neutral",
        text: `${name}: the ${counted(round.sold, "highest bid")} won, so round ${round.number} made ${value}.`,
      };
}

export function isWasted({ places, worth }: HoursRow): boolean {
  return places.length > 0 && worth === 0;
}

export function worthOfSale({ rows }: HoursSale): number {
  return rows.reduce((sum, { worth }) => sum + worth, 0);
}

function hoursOutcome({ rule, number }: MarketRound, sales: readonly HoursSale[]): TopicOutcome {
  const [separate, bundled] = sales as readonly [HoursSale, HoursSale];
  const values = `${counted(worthOfSale(bundled), "credit")}`;
  if (rule === bundled.rule)
    return {
      tone: worthOfSale(bundled) > worthOfSale(separate) ? "good" : "neutral",
      text: `With whole bundles every winner can run its job: round ${number} is worth ${values}, against ${formatCount(worthOfSale(separate))} hour by hour.`,
    };
  const wasted = separate.rows.filter(isWasted).map(({ agent }) => agent);
  const worth = `${formatCount(worthOfSale(separate))} of a possible ${values}`;
  return wasted.length === 0
    ? {
        tone: "neutral",
        text: `Hour by hour, each winner of round ${number} happened to get all its hours: ${worth}.`,
      }
    : {
        tone: "warning",
        text: `Hour by hour, ${listed(wasted)} won too few hours to run a job: round ${number} is worth ${worth}.`,
      };
}

const RECENT_TRADES = 10;

/** The mean distance of the newest trades from the equilibrium price of their time. */
export function recentGap({ trades }: ExchangeAssigns): number | null {
  const gaps = trades
    .slice(-RECENT_TRADES)
    .flatMap(({ price, equilibrium }) => (equilibrium === null ? [] : Math.abs(price - equilibrium)));
  return gaps.length === 0 ? null : gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
}

export function randomTraders({ traders }: ExchangeAssigns): number {
  return Object.values(traders).filter(({ strategy }) => strategy === "zero_intelligence").length;
}

function exchangeOutcome(exchange: ExchangeAssigns): TopicOutcome {
  if (exchange.pid === null)
    return { tone: "warning", text: "The exchange is down. Its order book is on disk." };
  const gap = recentGap(exchange);
  if (gap === null)
    return {
      tone: "pending",
      text: "The traders post offers to buy and to sell. A trade happens where two meet.",
    };
  const random = randomTraders(exchange);
  const who =
    random === 0
      ? "All traders adapt their prices"
      : `${random} of ${exchange.order.length} traders quote at random`;
  return {
    tone: "neutral",
    text: `${who}. The latest trades were ${gap.toFixed(1)} credits from the equilibrium price, and trading has made ${percentText(exchange.gainShare)} of the possible gain.`,
  };
}

export interface NextStep {
  readonly label: string;
  readonly actions: readonly Action[];
}

export function nextStep({ exchange, rule, target, agents, order }: MarketAssigns): NextStep {
  if (exchange !== null) {
    const strategy = randomTraders(exchange) > 0 ? "zip" : "zero_intelligence";
    return {
      label: strategy === "zip" ? "Let all traders adapt" : "Let all quote at random",
      actions: Object.values(exchange.traders)
        .filter((trader) => trader.pid !== null && trader.strategy !== strategy)
        .map((trader) => ({ kind: "set_strategy", target: trader.target, strategy })),
    };
  }
  const sellBy = (label: string, next: string): NextStep => ({
    label,
    actions: rule === null ? [] : [{ kind: "set_rule", target, rule: next }],
  });
  if (rule === "hour_by_hour") return sellBy("Sell whole bundles", "together");
  if (rule === "together") return sellBy("Sell hour by hour", "hour_by_hour");
  const agent = Object.values(agents).find(({ shadePercent }) => shadePercent > 0) ?? agents[order[0] ?? ""];
  if (agent === undefined || rule === "equal_share" || rule === "first_come")
    return sellBy("Hold an auction", "pay_as_bid");
  if (agent.shadePercent > 0 && rule !== "vcg") return sellBy("Switch to VCG prices", "vcg");
  const percent = agent.shadePercent > 0 ? 0 : SHADE_PERCENT;
  return {
    label: `Let ${agent.name} bid ${percent === 0 ? "truthfully" : `${percent}% less`}`,
    actions: agent.pid === null ? [] : [{ kind: "shade_bids", target: agent.target, percent }],
  };
}
