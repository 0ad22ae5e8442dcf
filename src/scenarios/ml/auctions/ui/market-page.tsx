/**
 * The market page: an auction's rule, allocation and efficiency by round, or a continuous exchange. During the run, the user can
 * change the rule and make agents shade their bids or trade at random.
 */
import { useMemo } from "react";
import type { MetricSeries } from "../../../../host/assigns/views.ts";
import { ChartGroup } from "../../../../web/charts/chart-group.tsx";
import type { PageProps } from "../../../../web/page.ts";
import { SeriesChart } from "../../../../web/pages/telemetry/series-chart.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import type { MarketAssigns, MarketPath } from "../view/market-assigns.ts";
import { AgentTable } from "./agent-table.tsx";
import { DemandCurve } from "./demand-curve.tsx";
import { ExchangePanels } from "./exchange-panels.tsx";
import { HoursGrid } from "./hours-grid.tsx";
import { percentText, roundSentence, ruleWords } from "./market-messages.ts";
import "../../../../web/charts/chart.css";
import "./market.css";

export function PageComponent({ assigns: market, selection, select, act }: PageProps<"market">) {
  const { rule, round, order } = market;
  if (market.exchange !== null)
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
      <section className="market-page" aria-label="Market" tabIndex={0}>
        <ExchangePanels exchange={market.exchange} selection={selection} select={select} act={act}>
          <Curves market={market} />
        </ExchangePanels>
      </section>
    );
  if (rule === null) return <NoMarket />;
  const agents = order.flatMap((name) => market.agents[name] ?? []);
  const chosen = agents.find(({ pid }) => pid !== null && pid === selection)?.name ?? null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="market-page" aria-label="Market" tabIndex={0}>
      <header className="market-head">
        <label>
          Rule
          <select
            value={rule}
            onChange={(event) =>
              act({ kind: "set_rule", target: market.target, rule: event.currentTarget.value })
            }
          >
            {market.rules.map((one) => (
              <option key={one} value={one}>
                {ruleWords(one).name}
              </option>
            ))}
          </select>
        </label>
        <p>{ruleWords(rule).what}</p>
      </header>
      <Standing round={round} />
      <div className="market-round">
        {round?.hours ? (
          <HoursGrid hours={round.hours} order={order} />
        ) : (
          <DemandCurve round={round} order={order} chosen={chosen} />
        )}
        <AgentTable agents={agents} selection={selection} select={select} act={act} />
      </div>
      <CalledPrices path={market.path} />
      <Curves market={market} />
    </section>
  );
}

function Curves({ market: { series, timeS } }: { readonly market: MarketAssigns }) {
  return (
    <ChartGroup>
      <div className="market-charts">
        {Object.values(series).map((one) => (
          <SeriesChart key={one.id} series={one} timeS={timeS} />
        ))}
      </div>
    </ChartGroup>
  );
}

/** A link that opens this page in a scenario that has a market. */
const SCENARIO_WITH_MARKET = "#/run/who-gets-the-gpu?lens=market";

function NoMarket() {
  const open = () => {
    location.hash = SCENARIO_WITH_MARKET;
  };
  return (
    <section className="market-page" aria-label="Market">
      <EmptyState
        title="No market is running"
        reason="This page needs a scenario with a running auctioneer or exchange."
        action={{ label: "Open the GPU auction", onPress: open }}
      />
    </section>
  );
}

function Standing({ round }: Pick<MarketAssigns, "round">) {
  return (
    <div className="market-standing">
      <p>{round === null ? "The first round has not finished yet." : roundSentence(round)}</p>
      <dl>
        <div>
          <dt>Efficiency</dt>
          <dd>{percentText(round?.efficiency ?? null)}</dd>
        </div>
        <div>
          <dt>Fairness (Jain's index)</dt>
          <dd>{percentText(round?.jainIndex ?? null)}</dd>
        </div>
      </dl>
    </div>
  );
}

/** For clock auctions only: each called price and the demand at it. */
function CalledPrices({ path }: { readonly path: MarketPath }) {
  const series = useMemo(() => calledSeries(path), [path]);
  if (path.timeS.length === 0) return null;
  return (
    <div className="market-charts">
      {series.map((one) => (
        <SeriesChart key={one.id} series={one} timeS={path.timeS} />
      ))}
    </div>
  );
}

function calledSeries({ prices, wanted }: MarketPath): readonly MetricSeries[] {
  return [
    { id: "called", title: "Clock price", unit: "credits", lines: { price: prices } },
    { id: "wanted", title: "Demand at that price", unit: "units", lines: { wanted } },
  ];
}
