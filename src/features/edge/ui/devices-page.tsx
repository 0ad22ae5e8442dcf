/** The Devices page: each device's link and budgets, what they cost in accuracy, and the means to change them. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { useEarlyPress } from "../../../web/picture/use-early-press.ts";
import { ScoreSeries } from "../../../web/report/score-series.tsx";
import { IncidentLine } from "../../../web/shell/incident-line.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatDuration, formatNumber } from "../../../web/widgets/format.ts";
import type { EdgeParameters } from "../feature.ts";
import type { DeviceRow, DevicesData } from "../view/devices-view.ts";
import { nextStep, outcomeOf, tellsLostNodes } from "./devices.ts";
import { DevicesPicture } from "./devices-picture.tsx";

const BUDGETS: readonly string[] = [
  "memoryKilobytes",
  "bandwidthKbps",
  "batteryMillijoules",
  "chargeMilliwatts",
  "onlineS",
  "offlineS",
  "outages",
] satisfies (keyof EdgeParameters)[];

const lacks = (budget: DeviceRow["trainingLacks"]): string => (budget === null ? "yes" : `low ${budget}`);

const COLUMNS: readonly Column<DeviceRow>[] = [
  { title: "Device", value: (row) => row.agent, widthPx: 92 },
  { title: "Link", value: (row) => row.link, widthPx: 104 },
  { title: "Can train", value: (row) => lacks(row.trainingLacks), widthPx: 100 },
  {
    title: "Can vote",
    value: (row) =>
      row.link === "offline" || row.link === "reconnecting" ? "no link" : lacks(row.votingLacks),
    widthPx: 100,
  },
  {
    title: "Battery",
    value: (row) => row.battery,
    render: (row) => percentText(row.battery),
    numeric: true,
    widthPx: 80,
  },
  {
    title: "Last catch-up",
    value: (row) => row.caughtUpAtS,
    render: ({ caughtUpAtS, lastCatchUpUs }) =>
      lastCatchUpUs === null ? "none yet" : `at ${caughtUpAtS} s, took ${formatDuration(lastCatchUpUs)}`,
    widthPx: 170,
  },
  {
    title: "Memory (kB)",
    value: (row) => row.trainingBytes,
    render: (row) => `${Math.round(row.trainingBytes / 1_000)} of ${Math.round(row.memoryBytes / 1_000)}`,
    numeric: true,
  },
  {
    title: "Traffic",
    value: (row) => row.linkBytes,
    render: (row) => formatNumber(row.linkBytes, "B"),
    numeric: true,
    widthPx: 84,
  },
  { title: "Tasks", value: (row) => row.tasks, numeric: true, widthPx: 70 },
  { title: "Versions behind", value: (row) => row.versionsBehind, numeric: true, widthPx: 145 },
];

function statsOf(devices: readonly DeviceRow[]): readonly Stat[] {
  const total = (pick: (row: DeviceRow) => number): number =>
    devices.reduce((sum, row) => sum + pick(row), 0);
  const times = devices.flatMap(({ lastCatchUpUs }) => lastCatchUpUs ?? []);
  const stuck = devices.filter(({ trainingLacks }) => trainingLacks === "memory").length;
  return [
    {
      label: "Online",
      value: `${total((row) => Number(row.link === "online"))} of ${devices.length}`,
      detail: `${total((row) => Number(row.link === "catching up"))} catching up`,
    },
    {
      label: "Tasks trained offline",
      value: `${total((row) => row.offlineTasks)} of ${total((row) => row.tasks)}`,
      detail:
        stuck > 0
          ? `${stuck} cannot train: low memory`
          : `${total((row) => row.unsyncedTasks)} not yet shared`,
      tone: stuck > 0 ? "bad" : undefined,
    },
    {
      label: "Catch-ups",
      value: `${total((row) => row.catchUps)}`,
      detail:
        times.length === 0 ? "none yet" : `slowest of the latest: ${formatDuration(Math.max(...times))}`,
    },
    {
      label: "Votes and trials declined",
      value: `${total((row) => row.declined)}`,
      detail: "for lack of memory or battery",
    },
  ];
}

function BudgetsForm(): ReactNode {
  const session = useSession();
  const parameters = useRun((run) => run.parameters) ?? {};
  const fields = (useRun((run) => run.parameterSpecs) ?? [])
    .filter(({ name }) => BUDGETS.includes(name))
    .map(
      ({ name, title, min, max, isWhole }): Field => ({
        name,
        label: title,
        type: isWhole ? "integer" : "number",
        min,
        max,
      }),
    );
  return (
    <Form
      label="Budgets of a large device"
      fields={fields}
      values={parameters}
      submitLabel="Apply and restart"
      onSubmit={(_, changed) => void reopenWith(session, changed)}
    />
  );
}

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
  const { selection, select, act } = page;
  const { devices, isRegression, timeS, battery, accuracy, team } = data;
  const [title, unit] = isRegression ? ["Validation R²", ""] : ["Validation accuracy", "%"];
  const action = useEarlyPress(actionOf(data, act), data.isStarting, "Waiting for the agents to start…");
  const areNodesTold = useRun(({ cluster }) => tellsLostNodes(data, cluster?.nodes ?? []));
  const incident = <IncidentLine omit={areNodesTold ? ["nodes"] : []} />;
  return (
    <Page label="Devices">
      <PageTopic of={(input) => topicOf(input, action)} page={page} incident={incident} />
      <Details title="Agents, accuracy and battery">
        <StatCards label="Summary" stats={statsOf(devices)} />
        <Card title="Agents on devices" hint="Scheduled outages go on, whatever you press">
          <Table
            label="Devices and their budgets"
            columns={COLUMNS}
            rows={devices}
            rowId={(row) => row.agent}
            selected={devices.find(({ node }) => node === selection)?.agent ?? null}
            onSelect={(row) => select(row.node)}
            empty="No agent is running on a device."
          />
        </Card>
        <Grid>
          <ScoreSeries title={title} unit={unit} timeS={timeS} lines={accuracy} baselines={team} />
          <TimeSeries title="Battery" unit="%" timeS={timeS} lines={battery} />
        </Grid>
      </Details>
      <Details title="Budgets and scheduled outages">
        <Card title="Budgets" hint="Of a large device; a medium one has 75%, a small one 50%">
          <BudgetsForm />
        </Card>
      </Details>
    </Page>
  );
}
