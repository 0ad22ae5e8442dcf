/** The Cluster page: the nodes with their agents or jobs and any stale copies, and below it what each node believes. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { IncidentLine } from "../../../../web/shell/incident-line.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { clusterAction } from "./cluster-action.ts";
import { clusterOutcome } from "./cluster-outcome.ts";
import { declareDetails } from "./details.ts";
import { PlacementPicture } from "./placement-picture.tsx";
import { ServicesPicture } from "./services-picture.tsx";

export function topicOf(input: TopicInput<"cluster">): TopicParts | null {
  const { assigns, act } = input;
  if (!assigns.hasServices && !assigns.platform) return null;
  const isOwnTeam = input.run.features?.some(({ ownTeam }) => ownTeam);
  const { label, action } = clusterAction(assigns);
  return {
    outcome: clusterOutcome(assigns, isOwnTeam),
    action: { label, onPress: () => act(action) },
    picture: assigns.platform ? (
      <PlacementPicture {...input} data={assigns.platform.picture} />
    ) : (
      <ServicesPicture {...input} />
    ),
  };
}

export function PageComponent(page: PageProps<"cluster">): ReactNode {
  const { assigns } = page;
  if (!assigns.hasServices && !assigns.platform) return <NoServices />;
  return (
    <Page label="Cluster">
      <PageTopic of={topicOf} page={page} incident={<IncidentLine omit={["nodes"]} />} />
      <PanelSections of={declareDetails(assigns, page)} />
    </Page>
  );
}

/** The address of a scenario that has these services, with this page open. */
const SCENARIO_WITH_SERVICES = "#/run/cluster-services?lens=cluster";

function NoServices(): ReactNode {
  const open = (): void => {
    location.hash = SCENARIO_WITH_SERVICES;
  };
  return (
    <EmptyState
      title="This scenario runs no cluster services"
      reason="It has no membership protocol, leader election or job failover to show."
      action={{ label: "Open the failover scenario", onPress: open }}
    />
  );
}
