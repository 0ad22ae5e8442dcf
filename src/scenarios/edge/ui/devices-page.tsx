/** The Devices page: each device's link and budgets, and how it catches up after an outage. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { IncidentLine } from "#dashboard/parts/incident-line.tsx";
import { Page } from "#dashboard/parts/page.tsx";
import { defineTable, formatCell, type Sections } from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { useEarlyPress } from "#dashboard/parts/picture/use-early-press.ts";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { formatDuration, formatNumber } from "#dashboard/parts/widgets/format.ts";
import { useRun } from "#dashboard/state/hooks.ts";
import type { EdgeParameters } from "../feature.ts";
import type { DeviceRow, DevicesData } from "../view/devices-view.ts";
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

const describeLack = (budget: DeviceRow["trainingLacks"]): string =>
  budget === null ? "yes" : `low ${budget}`;

/** Below the Devices picture: what each agent on a device can do, and what it has done offline. */
function declareDetails({ devices }: DevicesData, { selection, select }: PageProps<"devices">): Sections {
  return {
    "Agents and their budgets": () => [
      {
        title: "Agents on devices",
        hint: "Tools → Parameters has the scheduled outages and the budgets of a large device; a medium one has 75%, a small one 50%",
        table: defineTable({
          rows: devices,
          id: (row) => row.agent,
          selected: devices.find(({ node }) => node === selection)?.agent,
          onSelect: (row) => select(row.node),
          columns: {
            Agent: (row) => `${row.agent} on ${row.node}`,
            "Can train": (row) => describeLack(row.trainingLacks),
            "Can vote": (row) =>
              row.link === "offline" || row.link === "reconnecting"
                ? "no link"
                : describeLack(row.votingLacks),
            "Jobs declined": (row) => row.declined,
            "Memory (kB)": ({ trainingBytes, memoryBytes }) =>
              formatCell(
                trainingBytes,
                (bytes) => `${Math.round(bytes / 1_000)} of ${Math.round(memoryBytes / 1_000)}`,
              ),
            Traffic: (row) => formatCell(row.linkBytes, (bytes) => formatNumber(bytes, "B")),
            "Tasks offline": (row) => formatCell(row.offlineTasks, (tasks) => `${tasks} of ${row.tasks}`),
            "Catch-ups": (row) => row.catchUps,
            "Last catch-up": (row) => formatCell(row.lastCatchUpUs, (us) => `took ${formatDuration(us)}`),
          },
          empty: "No agent is running on a device.",
        }),
      },
    ],
  };
}
