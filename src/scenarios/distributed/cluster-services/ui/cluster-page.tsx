/** The Cluster page: the nodes with their agents or jobs and any stale copies, and below it what each node believes. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { Details, Topic } from "../../../../web/picture/topic.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { clusterAction } from "./cluster-action.ts";
import { clusterOutcome } from "./cluster-outcome.ts";
import { NodeViews } from "./node-views.tsx";
import { PlacementPicture } from "./placement-picture.tsx";
import { ServicesPicture } from "./services-picture.tsx";

export function PageComponent(props: PageProps<"cluster">): ReactNode {
  const { selection, select, act } = props;
  const { assigns } = props;
  if (!assigns.hasServices && !assigns.platform) return <NoServices />;
  const { label, action } = clusterAction(assigns);
  return (
    <Page label="Cluster">
      <Topic outcome={clusterOutcome(assigns)} action={{ label, onPress: () => act(action) }}>
        {assigns.platform ? (
          <PlacementPicture {...props} data={assigns.platform.picture} />
        ) : (
          <ServicesPicture {...props} />
        )}
      </Topic>
      <Details title="What each node believes">
        <NodeViews {...{ assigns, selection, select }} />
      </Details>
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
