/** The Auctions page: what each agent bids for training slots, what it gets, and what that does to its accuracy. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { ScoreSeries } from "../../../web/report/score-series.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";
import { BID_PERCENT_MAX, RULES } from "../names.ts";
import type { TraderReading } from "../readings/economy.ts";
import type { ComputeMarketData, OrderRow } from "../view/assigns.ts";
import { auctionOutcome, nextBid, subjectOf } from "./auction-outcome.ts";
import { AuctionPicture } from "./auction-picture.tsx";
import { idOf, NoEconomy, numberColumn, progressStat, titledChoice, twoDigits } from "./page-elements.tsx";

function demandColumn(title: string, field: "values" | "bids"): Column<TraderReading> {
  const render = ({ last }: TraderReading): string =>
    last === null ? "no answer" : last[field].join(", ") || "none";
  return { title, value: ({ last }) => last?.[field][0] ?? null, render, numeric: true, widthPx: 108 };
}

function traderColumns(score: Column<TraderReading>): readonly Column<TraderReading>[] {
  return [
    { title: "Agent", value: ({ agent }) => agent, widthPx: 100 },
    numberColumn(
      "Bids at",
      84,
      (row) => row.bidPercent,
      (value) => `${value}%`,
    ),
    demandColumn("Values", "values"),
    demandColumn("Bids", "bids"),
    numberColumn("Won", 64, ({ last }) => last?.won ?? null),
    numberColumn("Paid", 72, ({ last }) => last?.paid ?? null),
    numberColumn("Total slots", 100, (row) => row.slots),
    score,
    numberColumn("Balance", 88, (row) => row.balance),
    numberColumn("Surplus", 88, (row) => row.surplus),
    numberColumn("Misreport gain", 140, (row) => row.misreportGain),
  ];
}

const CLASSIFIER_COLUMNS = traderColumns(
  numberColumn(
    "Accuracy",
    92,
    (row) => row.accuracy,
    (share) => percentText(share, 1),
  ),
);
const REGRESSION_COLUMNS = traderColumns(numberColumn("R²", 92, (row) => row.accuracy, twoDigits));

const ORDER_COLUMNS: readonly Column<OrderRow>[] = [
  { title: "Trader", value: ({ trader }) => trader },
  { title: "Side", value: ({ side }) => side, widthPx: 64 },
  numberColumn("Limit", 72, (row) => row.price),
  numberColumn("Filled at", 88, (row) => row.filledAt),
];

function statsOf({ progress, summary, moneySupply }: ComputeMarketData): readonly Stat[] {
  const { auctionPrice, efficiency, money, rules } = summary;
  return [
    progressStat(progress),
    {
      label: "Price of a slot",
      value: formatCount(auctionPrice),
      detail: `credits, ${RULES.auction[rules.auction]}`,
    },
    {
      label: "Auction efficiency",
      value: efficiency === null ? "–" : percentText(efficiency, 1),
      detail: "of the best possible total value",
    },
    {
      label: "Credits in all accounts",
      value: formatCount(money),
      detail: money === moneySupply ? "conserved" : `${Math.abs(money - moneySupply)} unaccounted for`,
      tone: money === moneySupply ? undefined : "bad",
    },
  ];
}

interface RulesProps extends Pick<PageProps<"compute-market">, "act"> {
  readonly rules: ComputeMarketData["summary"]["rules"];
  readonly trader: TraderReading;
}

function RulesForm({ rules, trader: { agent, bidPercent }, act }: RulesProps): ReactNode {
  const fields: readonly Field[] = [
    {
      name: "bid",
      label: `Bid of ${agent} (% of value)`,
      type: "integer",
      min: 0,
      max: BID_PERCENT_MAX,
      hint: "100 is truthful",
    },
    titledChoice("auction", "Auction", RULES.auction),
    titledChoice("exchange", "Resale market", RULES.exchange),
  ];
  return (
    <Form
      label="Strategy and rules"
      fields={fields}
      values={{
        bid: bidPercent,
        auction: RULES.auction[rules.auction],
        exchange: RULES.exchange[rules.exchange],
      }}
      submitLabel="Apply"
      onSubmit={(_, changed) => {
        if (changed["bid"] !== undefined)
          act({ kind: "set_bid", target: agent, percent: Number(changed["bid"]) });
        for (const venue of ["auction", "exchange"] as const) {
          const title = changed[venue];
          if (title !== undefined)
            act({ kind: `set_${venue}`, target: "world", rule: idOf(RULES[venue], title) });
        }
      }}
    />
  );
}

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"compute-market">): TopicParts | null {
  if (data === null) return null;
  const toggleBid = (trader: TraderReading): void =>
    act({ kind: "set_bid", target: trader.agent, percent: nextBid(trader).percent });
  const subject = subjectOf(data.summary.agents);
  const action = {
    label: subject === undefined ? "Let an agent bid double" : nextBid(subject).label,
    onPress: subject && (() => toggleBid(subject)),
  };
  const picture = <AuctionPicture {...{ data, toggleBid, playing, drawTimeUs }} />;
  return { outcome: auctionOutcome(data), action, picture };
}

export function PageComponent(props: PageProps<"compute-market">): ReactNode {
  const { data } = props.assigns;
  if (data === null) return <NoEconomy />;
  return (
    <Page label="Auctions">
      <PageTopic of={topicOf} page={props} />
      <Details title="Bidders, rules, resale and accuracy">
        <MarketDetails {...props} data={data} />
      </Details>
    </Page>
  );
}

function MarketDetails(props: PageProps<"compute-market"> & { readonly data: ComputeMarketData }): ReactNode {
  const { data, act, params, setParams } = props;
  const { summary, isRegression, timeS } = data;
  const { agents, rules, marketMaker } = summary;
  const trader = agents.find(({ agent }) => agent === params["agent"]) ?? agents[0];
  return (
    <>
      <StatCards label="Summary" stats={statsOf(data)} />
      <Card
        title="Bidders"
        hint="values come from the loss that a slot removes (1 credit is 0.01%) or from orders; surplus is value won less credits paid; the gain compares it with truthful bids against the same rivals; the balance includes all other trade"
      >
        <Table
          label="Bidders"
          columns={isRegression ? REGRESSION_COLUMNS : CLASSIFIER_COLUMNS}
          rows={agents}
          rowId={({ agent }) => agent}
          selected={trader?.agent ?? null}
          onSelect={({ agent }) => setParams({ ...params, agent })}
          visibleRowsMax={8}
          empty="There are no agents."
        />
      </Card>
      <Grid columnMinPx={480}>
        <Card title="Strategy and rules" hint="select an agent above to change its bids">
          {trader === undefined ? null : <RulesForm {...{ rules, trader, act }} />}
        </Card>
        <ScoreSeries
          title={isRegression ? "Validation R²" : "Validation accuracy"}
          unit={isRegression ? "" : "%"}
          timeS={timeS}
          lines={data.accuracy}
        />
        <Card
          title="Resale of granted slots"
          hint={`the market maker holds ${marketMaker.inventory}; its cash has changed by ${counted(marketMaker.cashGain, "credit")}`}
        >
          <Table
            label="Orders of the last round"
            columns={ORDER_COLUMNS}
            rows={data.orders}
            rowId={({ id }) => `${id}`}
            visibleRowsMax={8}
            empty="No orders yet."
          />
        </Card>
        <TimeSeries title="Price of a slot" unit="credits" timeS={timeS} lines={data.prices} />
      </Grid>
    </>
  );
}
