/** Below the pictures of the Auctions and Incentives pages: the bidders, the resale market, and the mechanisms' rules. */

import { percentText, pluralize } from "#beam/base/index.ts";
import {
  type CardPanel,
  defineTable,
  formatCell,
  listActionForms,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import type { Stat } from "#dashboard/parts/stat-cards.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { RULES } from "../names.ts";
import type { TraderReading } from "../readings/economy.ts";
import { otherAuctionNote } from "../readings/incentives.ts";
import type { ComputeMarketData, IncentivesData, Progress } from "../view/assigns.ts";
import { MECHANISM_TEXT } from "./mechanism-text.ts";

export function describeProgress({ round, bidders, stalledS }: Progress): Stat {
  const stat = { label: "Rounds settled", value: formatCount(round) };
  if (stalledS !== null) return { ...stat, detail: `Stalled: no round for ${stalledS} s`, tone: "bad" };
  return { ...stat, detail: `${pluralize(bidders, "agent")} bid in the last` };
}

export function declareAuctionDetails(data: ComputeMarketData): Sections {
  const { progress, summary, moneySupply, isRegression, timeS, accuracy } = data;
  const { money, rules, marketMaker } = summary;
  const [title, unit] = isRegression ? ["Validation R²", ""] : ["Validation accuracy", "%"];
  const credits: Stat = {
    label: "Credits in all accounts",
    value: formatCount(money),
    detail: money === moneySupply ? "conserved" : `${Math.abs(money - moneySupply)} unaccounted for`,
    tone: money === moneySupply ? undefined : "bad",
  };
  return {
    "Bidders, rules, resale and accuracy": () => [
      { title: "Summary", stats: [describeProgress(progress), credits] },
      declareBidders(data),
      [
        {
          title: "Resale of granted slots",
          hint: `${RULES.exchange[rules.exchange]}. The market maker holds ${marketMaker.inventory}; its cash has changed by ${pluralize(marketMaker.cashGain, "credit")}`,
          controls: listActionForms(
            { set_exchange: "Change the resale market" },
            { values: { rule: rules.exchange } },
          ),
          table: defineTable({
            rows: data.orders,
            id: (row) => row.id,
            columns: {
              Trader: (row) => row.trader,
              Side: (row) => row.side,
              Limit: (row) => formatCell(row.price, formatCount),
              "Filled at": (row) => formatCell(row.filledAt, formatCount),
            },
            empty: "No orders yet.",
          }),
        },
        { title, unit, timeS, lines: accuracy, isScore: true },
      ],
    ],
  };
}

function declareBidders({ summary: { agents, rules }, isRegression }: ComputeMarketData): CardPanel {
  const demand =
    (field: "values" | "bids") =>
    ({ last }: TraderReading) => ({
      value: last?.[field][0] ?? null,
      text: last === null ? "no answer" : last[field].join(", ") || "none",
    });
  return {
    title: "Bidders",
    hint: `${RULES.auction[rules.auction]}. Values come from the loss that a slot removes (1 credit is 0.01%) or from orders; surplus is value won less credits paid; the gain compares it with truthful bids against the same rivals; the balance includes all other trade`,
    controls: listActionForms(
      { set_bid: "Change an agent's bids", set_auction: "Change the auction" },
      { targets: agents.map(({ agent }) => agent), values: { rule: rules.auction } },
    ),
    table: defineTable({
      rows: agents,
      id: (row) => row.agent,
      columns: {
        Agent: (row) => row.agent,
        "Bids at": (row) => formatCell(row.bidPercent, (percent) => `${percent}%`),
        Values: demand("values"),
        Bids: demand("bids"),
        Won: (row) => row.last?.won ?? null,
        Paid: (row) => formatCell(row.last?.paid, formatCount),
        "Total slots": (row) => row.slots,
        [isRegression ? "R²" : "Accuracy"]: (row) =>
          formatCell(row.accuracy, (score) => (isRegression ? score.toFixed(2) : percentText(score, 1))),
        Balance: (row) => formatCell(row.balance, formatCount),
        Surplus: (row) => formatCell(row.surplus, formatCount),
        "Misreport gain": (row) => formatCell(row.misreportGain, formatCount),
      },
      empty: "There are no agents.",
    }),
  };
}

export function declareIncentiveDetails({ mechanisms, auction, agents }: IncentivesData): Sections {
  const rows = mechanisms.map(({ id, holds }) => {
    const { title, on, off } = MECHANISM_TEXT[id];
    const notes = [id === "vcg" && otherAuctionNote(auction), !holds && "Cheating has paid so far."];
    return [title, [on, ...notes.filter(Boolean)].join(" "), off];
  });
  return {
    "Rules of the mechanisms, and who cheats": () => [
      {
        title: "Mechanisms",
        hint: "a mechanism's comparison starts again when its cheats change",
        controls: listActionForms(
          {
            start_deviation: "Let an agent cheat",
            end_deviation: "Make an agent honest",
          },
          { targets: agents },
        ),
        facts: { columns: ["Mechanism", "On", "Off"], rows },
      },
    ],
  };
}
