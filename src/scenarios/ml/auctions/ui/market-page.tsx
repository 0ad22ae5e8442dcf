/** The market page: an auction's last round, or a continuous exchange. The user can change the rule and how agents bid. */

import { type ReactNode, useMemo } from "react";
import { percentText } from "../../../../engine/base/index.ts";
import type { MetricSeries } from "../../../../host/assigns/views.ts";
import { ChartGroup } from "../../../../web/charts/chart-group.tsx";
import { SeriesChart } from "../../../../web/charts/series-chart.tsx";
import type { PageProps } from "../../../../web/page.ts";
import { Grid, Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { isPackageRule } from "../auction/rule-names.ts";
import type { WhoGetsTheGpuParameters } from "../scenarios/who-gets-the-gpu.ts";
import type { MarketAssigns, MarketPath } from "../view/market-assigns.ts";
import { AgentTable } from "./agent-table.tsx";
import { BidsPicture } from "./bids-picture.tsx";
import { ExchangePicture } from "./exchange-picture.tsx";
import { HoursPicture } from "./hours-picture.tsx";
import { roundSentence, ruleWords } from "./market-messages.ts";
import { nextStep, outcomeOf } from "./outcome.ts";
import { TraderTable } from "./trader-table.tsx";
import "../../../../web/charts/chart.css";
import "./market.css";

type Props = PageProps<"market">;

export function topicOf({
  assigns: market,
  run,
  act,
  playing,
  drawTimeUs,
}: TopicInput<"market">): TopicParts {
  const { exchange } = market;
  const outcome = outcomeOf(market);
  const { label, actions } = nextStep(market);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  const frame = { description: outcome.text, playing, drawTimeUs };
  const { mechanism } = run.parameters as WhoGetsTheGpuParameters;
  const Auction = isPackageRule(mechanism) ? HoursPicture : BidsPicture;
  return {
    outcome,
    action: { label, onPress: actions.length > 0 ? onPress : undefined },
    picture: exchange ? (
      <ExchangePicture {...frame} exchange={exchange} />
    ) : (
      <Auction {...frame} market={market} />
    ),
  };
}

export function PageComponent(page: Props): ReactNode {
  const { assigns: market, selection, select, act } = page;
  const { exchange, round, order } = market;
  const hasMarket = useRun((run) => run.actionKinds?.includes("set_rule"));
  if (!hasMarket) return <NoMarket />;
  return (
    <Page label="Market">
      <PageTopic of={topicOf} page={page} controls={<Controls {...page} />} />
      <Details title="Agents and their strategies">
        {round && (
          <p className="part-lead">{`${roundSentence(round)} Fairness (Jain's index): ${percentText(round.jainIndex)}.`}</p>
        )}
        {exchange ? (
          <TraderTable {...{ exchange, selection, select, act }} />
        ) : (
          <AgentTable
            agents={order.flatMap((name) => market.agents[name] ?? [])}
            {...{ selection, select, act }}
          />
        )}
      </Details>
      <Details title="Prices and efficiency over time">
        <CalledPrices path={market.path} />
        <Curves market={market} />
      </Details>
    </Page>
  );
}

function Controls({ assigns: { exchange, rule, rules, target }, act }: Props): ReactNode {
  if (exchange !== null)
    return (
      <Button
        disabled={exchange.pid === null}
        onPress={() => act({ kind: "kill_process", target: exchange.target, reason: "kill" })}
      >
        Kill the exchange
      </Button>
    );
  return (
    <label className="market-rule">
      Rule
      <select
        value={rule ?? ""}
        disabled={rule === null}
        onChange={(event) => act({ kind: "set_rule", target, rule: event.currentTarget.value })}
      >
        {rules.map((one) => (
          <option key={one} value={one}>
            {ruleWords(one).name}
          </option>
        ))}
      </select>
    </label>
  );
}

function Curves({ market: { series, timeS } }: { readonly market: MarketAssigns }): ReactNode {
  return (
    <ChartGroup>
      <Grid columnMinPx={440}>
        {Object.values(series).map((one) => (
          <SeriesChart key={one.id} series={one} timeS={timeS} />
        ))}
      </Grid>
    </ChartGroup>
  );
}

/** A link that opens this page in a scenario that has a market. */
const SCENARIO_WITH_MARKET = "#/run/who-gets-the-gpu?lens=market";

function NoMarket(): ReactNode {
  const open = (): void => {
    location.hash = SCENARIO_WITH_MARKET;
  };
  return (
    <EmptyState
      title="No market is running"
      reason="This page needs a scenario with a running auctioneer or exchange."
      action={{ label: "Open the GPU auction", onPress: open }}
    />
  );
}

/** For clock auctions only: each called price and the demand at it. */
function CalledPrices({ path }: { readonly path: MarketPath }): ReactNode {
  const series = useMemo(() => calledSeries(path), [path]);
  if (path.timeS.length === 0) return null;
  return (
    <Grid columnMinPx={440}>
      {series.map((one) => (
        <SeriesChart key={one.id} series={one} timeS={path.timeS} />
      ))}
    </Grid>
  );
}

function calledSeries({ prices, wanted }: MarketPath): readonly MetricSeries[] {
  return [
    { id: "called", title: "Clock price", unit: "credits", lines: { price: prices } },
    { id: "wanted", title: "Demand at that price", unit: "units", lines: { wanted } },
  ];
}
