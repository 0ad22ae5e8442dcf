/** The market page: an auction's last round, or a continuous exchange. The user can change the rule and how agents bid. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelControl } from "#dashboard/parts/panel-control.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { useRun } from "#dashboard/state/hooks.ts";
import { isPackageRule } from "../auction/rule-names.ts";
import type { WhoGetsTheGpuParameters } from "../scenarios/who-gets-the-gpu.ts";
import { BidsPicture } from "./bids-picture.tsx";
import { declareControl, declareDetails } from "./details.tsx";
import { ExchangePicture } from "./exchange-picture.tsx";
import { HoursPicture } from "./hours-picture.tsx";
import { nextStep, outcomeOf } from "./outcome.ts";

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
  const hasMarket = useRun((run) => run.actionKinds?.includes("set_rule"));
  if (!hasMarket) return <NoMarket />;
  return (
    <Page label="Market">
      <PageTopic of={topicOf} page={page} controls={<PanelControl control={declareControl(page)} />} />
      <PanelSections of={declareDetails(page)} />
    </Page>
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
