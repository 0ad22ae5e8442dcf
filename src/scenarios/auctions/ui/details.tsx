/** Around a market's picture: its one control, each agent with its strategy, and the prices over time. */

import { percentText } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { SeriesChart } from "#dashboard/parts/charts/series-chart.tsx";
import type { ActionFormSpec } from "#dashboard/parts/panel-types.ts";
import {
  type CardPanel,
  type Control,
  defineTable,
  flagCell,
  formatCell,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { ExchangeAssigns } from "../view/market-assigns.ts";
import { roundSentence, ruleWords, shadesWith, shadeText, strategyText } from "./market-messages.ts";

type Page = PageProps<"market">;
type Agent = { readonly name: string; readonly pid: string | null };

export function declareControl({
  assigns: { exchange, rule, rules, target },
  act,
}: Page): Exclude<Control, ActionFormSpec> {
  if (exchange === null)
    return {
      label: "Rule",
      value: rule ?? "",
      options: rule === null ? [] : rules.map((one) => [one, ruleWords(one).name]),
      onChange: (next) => act({ kind: "set_rule", target, rule: next }),
    };
  const kill = (): void => act({ kind: "kill_process", target: exchange.target, reason: "kill" });
  return { label: "Kill the exchange", onPress: exchange.pid === null ? undefined : kill };
}

export function declareDetails(page: Page): Sections {
  const { exchange, path, series, timeS } = page.assigns;
  return {
    "Agents and their strategies": () => [exchange ? declareTraders(exchange, page) : declareBidders(page)],
    "Prices and efficiency over time": () => [
      // Only a clock auction calls prices.
      ...(path.timeS.length === 0
        ? []
        : [
            [
              { title: "Clock price", unit: "credits", timeS: path.timeS, lines: { price: path.prices } },
              {
                title: "Demand at that price",
                unit: "units",
                timeS: path.timeS,
                lines: { wanted: path.wanted },
              },
            ],
          ]),
      Object.values(series).map((one) => <SeriesChart key={one.id} series={one} timeS={timeS} />),
    ],
  };
}

/** The selected agent, or else the first that is up. */
function chooseAgent<A extends Agent>(agents: readonly A[], selection: string | null): A | undefined {
  const running = agents.filter(({ pid }) => pid !== null);
  return running.find(({ pid }) => pid === selection) ?? running[0];
}

const describeAgent = ({ name, pid }: Agent) =>
  flagCell(pid === null ? `${name} is down` : name, pid === null);

function declareBidders({ assigns: { order, agents, round }, selection, select, act }: Page): CardPanel {
  const rows = order.flatMap((name) => agents[name] ?? []);
  const chosen = chooseAgent(rows, selection);
  return {
    title: "Agents",
    hint: "select one to change its bids",
    controls: [
      chosen !== undefined && {
        label: `Bid strategy of ${chosen.name}`,
        value: String(chosen.shadePercent),
        options: shadesWith(chosen.shadePercent).map((percent) => [String(percent), shadeText(percent)]),
        onChange: (percent: string) =>
          act({ kind: "shade_bids", target: chosen.target, percent: Number(percent) }),
      },
    ],
    text: round ? [`${roundSentence(round)} Fairness (Jain's index): ${percentText(round.jainIndex)}.`] : [],
    table: defineTable({
      rows,
      id: (row) => row.name,
      selected: chosen?.name,
      onSelect: (row) => select(row.pid),
      columns: {
        Agent: describeAgent,
        "Bid strategy": ({ shadePercent }) => flagCell(shadeText(shadePercent), shadePercent > 0),
        Won: (row) => row.units,
        Demand: (row) => row.wanted,
        Paid: (row) => formatCell(row.payment, formatCount),
        Surplus: (row) => formatCell(row.surplus, formatCount),
        Balance: (row) => formatCell(row.balance, formatCount),
      },
      empty: "No agent has started yet.",
    }),
  };
}

function declareTraders(
  { order, traders, strategies }: ExchangeAssigns,
  { selection, select, act }: Page,
): CardPanel {
  const rows = order.flatMap((name) => traders[name] ?? []);
  const chosen = chooseAgent(rows, selection);
  return {
    title: "Agents",
    hint: "select one to change its strategy",
    controls: [
      chosen !== undefined && {
        label: `Strategy of ${chosen.name}`,
        value: chosen.strategy ?? "",
        options: strategies.map((one) => [one, strategyText(one)]),
        onChange: (strategy: string) => act({ kind: "set_strategy", target: chosen.target, strategy }),
      },
    ],
    table: defineTable({
      rows,
      id: (row) => row.name,
      selected: chosen?.name,
      onSelect: (row) => select(row.pid),
      columns: {
        Agent: describeAgent,
        Strategy: ({ strategy }) => strategy && strategyText(strategy),
        Hours: (row) => row.units,
        Credits: (row) => formatCell(row.credits, formatCount),
        Surplus: (row) => formatCell(row.gained, formatCount),
      },
      empty: "No agent has started yet.",
    }),
  };
}
