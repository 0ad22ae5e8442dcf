/** The Devices page: each device's link and budgets, and how it catches up after an outage. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { useEarlyPress } from "../../../web/picture/use-early-press.ts";
import { IncidentLine } from "../../../web/shell/incident-line.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import type { EdgeParameters } from "../feature.ts";
import type { DevicesData } from "../view/devices-view.ts";
import { declareDetails } from "./details.ts";
import { nextStep, outcomeOf, tellsLostNodes } from "./devices.ts";
import { DevicesPicture } from "./devices-picture.tsx";

/** A device that is cut off before its agent has started and got the settings could not train. */
function actionOf(data: DevicesData, act: PageProps<"devices">["act"]): TopicAction {
  const { label, actions } = nextStep(data);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  return { label, onPress: data.isStarting ? undefined : onPress };
}

export function topicOf(input: TopicInput<"devices">, deferred?: TopicAction): TopicParts | null {
  const {
    assigns: { data },
    act,
    playing,
    drawTimeUs,
  } = input;
  const isCharging = (input.run.parameters as EdgeParameters).chargeMilliwatts !== 0;
  return (
    data && {
      outcome: outcomeOf(data),
      action: deferred ?? actionOf(data, act),
      picture: <DevicesPicture {...{ data, act, isCharging, playing, drawTimeUs }} />,
    }
  );
}

export function PageComponent(page: PageProps<"devices">): ReactNode {
  const { data } = page.assigns;
  if (data !== null) return <Devices {...{ data, page }} />;
  return (
    <EmptyState
      title="There are no devices"
      reason="Switch on the feature “Edge devices” to use this page."
    />
  );
}

function Devices({
  data,
  page,
}: {
  readonly data: DevicesData;
  readonly page: PageProps<"devices">;
}): ReactNode {
  const action = useEarlyPress(actionOf(data, page.act), data.isStarting, "Waiting for the agents to start…");
  const areNodesTold = useRun(({ cluster }) => tellsLostNodes(data, cluster?.nodes ?? []));
  const incident = <IncidentLine omit={areNodesTold ? ["nodes"] : []} />;
  return (
    <Page label="Devices">
      <PageTopic of={(input) => topicOf(input, action)} page={page} incident={incident} />
      <PanelSections of={declareDetails(data, page)} />
    </Page>
  );
}
