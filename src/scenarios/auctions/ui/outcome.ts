/** What the rounds since the last change, or the latest trades, came to, in one sentence, and what to try next. */

import { percentText } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import type { Action } from "#worker/protocol.ts";
import { isPackageRule } from "../auction/rule-names.ts";
import type { ExchangeAssigns, MarketAssigns, MarketRound, RoundTotal } from "../view/market-assigns.ts";
import { roundSentence, ruleWords } from "./market-messages.ts";

const SHADE_PERCENT = 30;

export function outcomeOf({ exchange, round, total, rule }: MarketAssigns): TopicOutcome {
  if (exchange !== null) return exchangeOutcome(exchange);
  if (rule === null) return { tone: "bad", text: "The auctioneer is down, so nothing is sold." };
  if (round === null || total === null)
    return { tone: "pending", text: "The agents bid for GPU time. A round closes every second." };
  if (round.voidReason !== null) return { tone: "warning", text: roundSentence(round) };
  if (isPackageRule(round.rule)) return hoursOutcome(round, total);
  if (total.shader === null || round.shading === null || round.revenue === 0)
    return allocationOutcome(round, total);
  const gain = total.surplus - total.truthfulSurplus;
  const effect =
    gain === 0
      ? "changed nothing for it"
      : `${gain > 0 ? "gained" : "cost"} it ${counted(Math.abs(gain), "credit")}`;
  return {
    tone: gain > 0 ? "warning" : gain < 0 ? "good" : "neutral",
    text: `${ruleWords(round.rule).name}: in ${spanText(total)}, ${total.shader.agent} bid ${total.shader.percent}% below its values, which ${effect}.`,
  };
}

function spanText({ rounds }: RoundTotal): string {
  return rounds === 1 ? "the last round" : `the last ${rounds} rounds`;
}

function allocationOutcome({ rule }: MarketRound, total: RoundTotal): TopicOutcome {
  const { worth, optimum, passedOver } = total;
  const cause =
    passedOver > 0
      ? `${counted(passedOver, "job")} had to give way to less valuable ones`
      : "the highest bids won";
  return {
    tone: passedOver > 0 ? "warning" : "neutral",
    text: `${ruleWords(rule).name}: ${cause}, so ${spanText(total)} made ${percentText(optimum === 0 ? 1 : worth / optimum)} of the possible value.`,
  };
}

function hoursOutcome({ rule }: MarketRound, total: RoundTotal): TopicOutcome {
  const { hourByHour, bundled, wasted } = total;
  const [separate, together] = [formatCount(hourByHour), counted(bundled, "credit")];
  if (rule === "together")
    return {
      tone: bundled > hourByHour ? "good" : "neutral",
      text: `With whole bundles every winner can run its job: ${spanText(total)} made ${together}, against ${separate} hour by hour.`,
    };
  const cause =
    wasted === 0
      ? "each winner happened to get all its hours"
      : `${counted(wasted, "job")} won too few hours to run`;
  return {
    tone: wasted === 0 ? "neutral" : "warning",
    text: `Hour by hour, ${cause}: ${spanText(total)} made ${separate} of a possible ${together}.`,
  };
}

export function randomTraders({ traders }: ExchangeAssigns): number {
  return Object.values(traders).filter(({ strategy }) => strategy === "zero_intelligence").length;
}

function exchangeOutcome(exchange: ExchangeAssigns): TopicOutcome {
  if (exchange.pid === null)
    return { tone: "warning", text: "The exchange is down. Its order book is on disk." };
  const { finished, gap, gainShare } = exchange;
  const random = randomTraders(exchange);
  const who =
    random === 0
      ? "All traders adapt their prices"
      : `${random} of ${exchange.order.length} traders quote at random`;
  // New jobs put the gain back to 0, so a period that has just begun says little about the traders.
  if (finished !== null)
    return {
      tone: "neutral",
      text: `${who}. By ${secondsText(finished.endUs)}, trades were ${finished.gap.toFixed(1)} credits from the equilibrium price and had made ${percentText(finished.gainShare)} of the possible gain. Then new jobs moved that price.`,
    };
  if (gap === null)
    return {
      tone: "pending",
      text: "The traders post offers to buy and to sell. A trade happens where two meet.",
    };
  return {
    tone: "neutral",
    text: `${who}. The latest trades were ${gap.toFixed(1)} credits from the equilibrium price, and trading has made ${percentText(gainShare)} of the possible gain so far.`,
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
