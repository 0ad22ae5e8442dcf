/** The Pools page: the load, how the agents have tuned the system for it, and the comparison of the strategies. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { declareDetails } from "./details.ts";
import { nextStep, poolsOutcome } from "./pools-outcome.ts";
import { PoolsPicture } from "./pools-picture.tsx";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"pools">): TopicParts | null {
  if (data === null) return null;
  const { label, action } = nextStep(data);
  return {
    outcome: poolsOutcome(data),
    action: { label, onPress: () => act(action) },
    picture: <PoolsPicture {...{ data, act, playing, drawTimeUs }} />,
  };
}

export function PageComponent(props: PageProps<"pools">): ReactNode {
  const { data } = props.assigns;
  if (data === null)
    return (
      <EmptyState
        title="No pools to show"
        reason="They need a running node of the scenario “Load balancing and auto-scaling”."
      />
    );
  return (
    <Page label="Pools">
      <PageTopic of={topicOf} page={props} />
      <PanelSections of={declareDetails(data, props)} />
    </Page>
  );
}
