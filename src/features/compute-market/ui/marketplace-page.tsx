/** The Marketplace page: models for sale, the sellers' reputations, the auction of audits, and the prediction markets. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { CONDUCTS, RULES } from "../names.ts";
import type { TraderReading } from "../readings/economy.ts";
import type { PredictionReading } from "../readings/summary.ts";
import type { ClosedContract, Listing } from "../rules/state.ts";
import type { MarketplaceData, TenderRow } from "../view/assigns.ts";
import { idOf, NoEconomy, numberColumn, progressStat, titledChoice, twoDigits } from "./page-elements.tsx";

const spaced = (name: string): string => name.replaceAll("_", " ");

const TRADER_COLUMNS: readonly Column<TraderReading>[] = [
  { title: "Agent", value: ({ agent }) => agent, widthPx: 96 },
  { title: "Conduct", value: ({ conduct }) => CONDUCTS[conduct], widthPx: 112 },
  numberColumn("Reputation", 104, (row) => row.reputation, twoDigits),
  { title: "May sell", value: ({ maySell }) => (maySell ? "yes" : "no"), widthPx: 84 },
  numberColumn("Penalty", 84, (row) => row.penalty, twoDigits),
  { title: "Offences", value: ({ offences }) => spaced([...new Set(offences)].join(", ")) || "none" },
  numberColumn("Wash trades", 112, (row) => row.washTrades),
  numberColumn("Stake", 72, (row) => row.stake),
  numberColumn("Balance", 88, (row) => row.balance),
];

const LISTING_COLUMNS: readonly Column<Listing>[] = [
  { title: "Seller", value: ({ seller }) => seller },
  numberColumn(
    "Claimed loss",
    116,
    (row) => row.loss,
    (loss) => (loss / 1_000_000).toFixed(3),
  ),
  numberColumn("Price", 68, (row) => row.price),
  numberColumn("Round", 72, (row) => row.round),
];

const TENDER_COLUMNS: readonly Column<TenderRow>[] = [
  { title: "Auditor", value: ({ agent }) => agent, widthPx: 88 },
  numberColumn("Ask", 56, (row) => row.ask),
  numberColumn("Reputation", 100, (row) => row.reputation, twoDigits),
  numberColumn(
    "Time",
    72,
    (row) => row.responseMs,
    (ms) => `${ms} ms`,
  ),
  numberColumn("Score", 68, (row) => row.score),
  numberColumn("Paid", 60, (row) => row.paid),
];

const CONTRACT_COLUMNS: readonly Column<ClosedContract>[] = [
  numberColumn("Round", 72, (row) => row.round),
  { title: "Kind", value: ({ kind, isWashTrade }) => (isWashTrade ? "wash trade" : kind) },
  { title: "Seller", value: ({ listing }) => listing.seller },
  { title: "Buyer or auditor", value: ({ tester }) => tester },
  { title: "Outcome", value: ({ outcome }) => spaced(outcome) },
  numberColumn("Price", 72, (row) => row.price),
  numberColumn("Fee", 64, (row) => row.fee),
];

const PREDICTION_COLUMNS: readonly Column<PredictionReading>[] = [
  numberColumn("Proposal", 88, (row) => row.proposal),
  { title: "Change", value: ({ question }) => question, widthPx: 220 },
  numberColumn("Bets", 64, (row) => row.bets),
  numberColumn(
    "Forecast of acceptance",
    184,
    (row) => row.forecast,
    (share) => percentText(share, 1),
  ),
  { title: "Outcome", value: ({ outcome }) => outcome },
  numberColumn("Pool", 72, (row) => row.pool),
  numberColumn("Paid out", 88, (row) => row.paidOut),
];

function statsOf({ progress, summary, gate }: MarketplaceData): readonly Stat[] {
  const barred = summary.agents.filter(({ maySell }) => !maySell).length;
  return [
    progressStat(progress),
    { label: "Models sold", value: formatCount(summary.modelsSold), detail: "tested and paid from escrow" },
    { label: "Fees collected", value: formatCount(summary.fees), detail: "credits, for listings and sales" },
    { label: "Sellers barred", value: `${barred}`, detail: `reputation below ${gate}` },
  ];
}

function PredictionsAndContracts({ data }: { readonly data: MarketplaceData }): ReactNode {
  return (
    <>
      <Card
        title="Prediction markets"
        hint="voters bet on their proposals; a bet that reaches the log after the decision is refunded"
      >
        <Table
          label="Prediction markets"
          columns={PREDICTION_COLUMNS}
          rows={data.summary.predictions.toReversed()}
          rowId={({ proposal }) => `${proposal}`}
          visibleRowsMax={6}
          empty="No proposal has been put to the vote yet."
        />
      </Card>
      <Card title="Recent purchases and audits">
        <Table
          label="Recent purchases and audits"
          columns={CONTRACT_COLUMNS}
          rows={data.contracts}
          rowId={({ id }) => `${id}`}
          visibleRowsMax={6}
          empty="None has been settled yet."
        />
      </Card>
    </>
  );
}

interface ConductProps extends Pick<PageProps<"marketplace">, "act"> {
  readonly rules: MarketplaceData["summary"]["rules"];
  readonly trader: TraderReading;
}

function ConductForm({ rules, trader, act }: ConductProps): ReactNode {
  return (
    <Form
      label="Conduct and rules"
      fields={[
        titledChoice("conduct", `Conduct of ${trader.agent}`, CONDUCTS),
        titledChoice("rule", "Auction of audits", RULES.procurement),
      ]}
      values={{ conduct: CONDUCTS[trader.conduct], rule: RULES.procurement[rules.procurement] }}
      submitLabel="Apply"
      onSubmit={(_, { conduct, rule }) => {
        if (conduct !== undefined)
          act({ kind: "set_conduct", target: trader.agent, conduct: idOf(CONDUCTS, conduct) });
        if (rule !== undefined)
          act({ kind: "set_procurement", target: "world", rule: idOf(RULES.procurement, rule) });
      }}
    />
  );
}

export function PageComponent({
  assigns: { data },
  act,
  params,
  setParams,
}: PageProps<"marketplace">): ReactNode {
  if (data === null) return <NoEconomy />;
  const { agents, rules } = data.summary;
  const trader = agents.find(({ agent }) => agent === params["agent"]) ?? agents[0];
  return (
    <Page
      label="Marketplace"
      lead="Agents sell their models to each other. Buyers and paid auditors test each claim; ratings fade with time, but penalties last. Let an agent cheat, and then be honest again."
    >
      <StatCards label="Summary" stats={statsOf(data)} />
      <Card title="Sellers">
        <Table
          label="Sellers"
          columns={TRADER_COLUMNS}
          rows={agents}
          rowId={({ agent }) => agent}
          selected={trader?.agent ?? null}
          onSelect={({ agent }) => setParams({ ...params, agent })}
          visibleRowsMax={8}
          empty="There are no agents."
        />
      </Card>
      <Grid columnMinPx={480}>
        <Card title="Conduct and rules" hint="select an agent above to change its conduct">
          {trader === undefined ? null : <ConductForm {...{ rules, trader, act }} />}
        </Card>
        <TimeSeries title="Reputation" unit="" timeS={data.timeS} lines={data.reputation} />
        <Card title="Listings" hint="a buyer takes the best expected gain for the price">
          <Table
            label="Listings"
            columns={LISTING_COLUMNS}
            rows={data.listings}
            rowId={({ seller }) => seller}
            visibleRowsMax={6}
            empty="No model is for sale."
          />
        </Card>
        <Card
          title="Tenders for the last audit"
          hint="the best score wins, and is paid up to the runner-up's"
        >
          <Table
            label="Tenders"
            columns={TENDER_COLUMNS}
            rows={data.tenders}
            rowId={({ agent }) => agent}
            visibleRowsMax={6}
            empty="No audit was bought in the last round."
          />
        </Card>
      </Grid>
      <PredictionsAndContracts data={data} />
    </Page>
  );
}
