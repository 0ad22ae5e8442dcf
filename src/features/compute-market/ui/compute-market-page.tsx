/** The Auctions page: what each agent bids for training slots, what it gets, and what that does to its accuracy. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import type { TraderReading } from "../readings/economy.ts";
import { auctionOutcome, nextBid, subjectOf } from "./auction-outcome.ts";
import { AuctionPicture } from "./auction-picture.tsx";
import { declareAuctionDetails } from "./details.ts";
import { NoEconomy } from "./no-economy.tsx";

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
      <PanelSections of={declareAuctionDetails(data)} />
    </Page>
  );
}
