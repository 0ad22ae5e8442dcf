/** The Marketplace page: models for sale, the sellers' reputations, the auction of audits, and the prediction markets. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  type CardPanel,
  defineTable,
  formatCell,
  listActionForms,
  type PanelList,
} from "#dashboard/parts/panel-types.ts";
import { Panels } from "#dashboard/parts/panels.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { spelled } from "#dashboard/parts/widgets/words.ts";
import { CONDUCTS, RULES } from "../names.ts";
import type { MarketplaceData } from "../view/assigns.ts";
import { describeProgress } from "./details.ts";
import { NoEconomy } from "./no-economy.tsx";

const twoDigits = (value: number): string => value.toFixed(2);

export function PageComponent({ assigns: { data } }: PageProps<"marketplace">): ReactNode {
  if (data === null) return <NoEconomy />;
  return (
    <Page
      label="Marketplace"
      lead="Agents sell their models to each other. Buyers and paid auditors test each claim; ratings fade with time, but penalties last. Let an agent cheat, and then be honest again."
    >
      <Panels of={[...declareSellers(data), declareOffers(data), ...declareSettlements(data)]} />
    </Page>
  );
}

function declareSellers({ progress, summary, gate, timeS, reputation }: MarketplaceData): PanelList {
  const barred = summary.agents.filter(({ maySell }) => !maySell).length;
  return [
    {
      title: "Summary",
      stats: [
        describeProgress(progress),
        {
          label: "Models sold",
          value: formatCount(summary.modelsSold),
          detail: "tested and paid from escrow",
        },
        {
          label: "Fees collected",
          value: formatCount(summary.fees),
          detail: "credits, for listings and sales",
        },
        { label: "Sellers barred", value: `${barred}`, detail: `reputation below ${gate}` },
      ],
    },
    {
      title: "Sellers",
      controls: listActionForms(
        { set_conduct: "Change an agent's conduct" },
        { targets: summary.agents.map(({ agent }) => agent) },
      ),
      table: defineTable({
        rows: summary.agents,
        id: (row) => row.agent,
        columns: {
          Agent: (row) => row.agent,
          Conduct: (row) => CONDUCTS[row.conduct],
          Reputation: (row) => formatCell(row.reputation, twoDigits),
          "May sell": (row) => (row.maySell ? "yes" : "no"),
          Penalty: (row) => formatCell(row.penalty, twoDigits),
          Offences: (row) => spelled([...new Set(row.offences)].join(", ")) || "none",
          "Wash trades": (row) => row.washTrades,
          Stake: (row) => formatCell(row.stake, formatCount),
          Balance: (row) => formatCell(row.balance, formatCount),
        },
        empty: "There are no agents.",
      }),
    },
    { title: "Reputation", unit: "", timeS, lines: reputation },
  ];
}

function declareOffers({ listings, tenders, summary }: MarketplaceData): CardPanel[] {
  return [
    {
      title: "Listings",
      hint: "a buyer takes the best expected gain for the price",
      table: defineTable({
        rows: listings,
        id: (row) => row.seller,
        columns: {
          Seller: (row) => row.seller,
          "Claimed loss": (row) => formatCell(row.loss, (loss) => (loss / 1_000_000).toFixed(3)),
          Price: (row) => row.price,
          Round: (row) => row.round,
        },
        empty: "No model is for sale.",
      }),
    },
    {
      title: "Tenders for the last audit",
      hint: `${RULES.procurement[summary.rules.procurement]}: the best score wins, and is paid up to the runner-up's`,
      controls: listActionForms(
        { set_procurement: "Change the auction of audits" },
        { values: { rule: summary.rules.procurement } },
      ),
      table: defineTable({
        rows: tenders,
        id: (row) => row.agent,
        columns: {
          Auditor: (row) => row.agent,
          Ask: (row) => row.ask,
          Reputation: (row) => formatCell(row.reputation, twoDigits),
          Time: (row) => formatCell(row.responseMs, (ms) => `${ms} ms`),
          Score: (row) => formatCell(row.score, formatCount),
          Paid: (row) => row.paid,
        },
        empty: "No audit was bought in the last round.",
      }),
    },
  ];
}

function declareSettlements({ summary, contracts }: MarketplaceData): PanelList {
  return [
    {
      title: "Prediction markets",
      hint: "voters bet on their proposals; a bet that reaches the log after the decision is refunded",
      table: defineTable({
        rows: summary.predictions.toReversed(),
        id: (row) => row.proposal,
        columns: {
          Proposal: (row) => row.proposal,
          Change: (row) => row.question,
          Bets: (row) => row.bets,
          "Forecast of acceptance": (row) => formatCell(row.forecast, (share) => percentText(share, 1)),
          Outcome: (row) => row.outcome,
          Pool: (row) => row.pool,
          "Paid out": (row) => row.paidOut,
        },
        empty: "No proposal has been put to the vote yet.",
      }),
    },
    {
      title: "Recent purchases and audits",
      table: defineTable({
        rows: contracts,
        id: (row) => row.id,
        columns: {
          Round: (row) => row.round,
          Kind: (row) => (row.isWashTrade ? "wash trade" : row.kind),
          Seller: (row) => row.listing.seller,
          "Buyer or auditor": (row) => row.tester,
          Outcome: (row) => spelled(row.outcome),
          Price: (row) => row.price,
          Fee: (row) => row.fee,
        },
        empty: "None has been settled yet.",
      }),
    },
  ];
}
