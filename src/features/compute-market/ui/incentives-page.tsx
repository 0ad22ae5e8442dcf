/** The Incentives page: what cheating earns against each of the nine mechanisms, and what it earns without them. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { declareIncentiveDetails } from "./details.ts";
import { incentivesOutcome, nextStep } from "./incentives-outcome.ts";
import { IncentivesPicture } from "./incentives-picture.tsx";
import { NoEconomy } from "./no-economy.tsx";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"incentives">): TopicParts | null {
  if (data === null) return null;
  const { label, actions } = nextStep(data);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  return {
    outcome: incentivesOutcome(data),
    action: { label, onPress: actions.length > 0 ? onPress : undefined },
    picture: <IncentivesPicture {...{ data, act, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"incentives">): ReactNode {
  const { data } = page.assigns;
  if (data === null) return <NoEconomy />;
  return (
    <Page label="Incentives">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareIncentiveDetails(data)} />
    </Page>
  );
}
