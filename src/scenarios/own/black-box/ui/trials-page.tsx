/** A study of an objective function: the best point, the optimisation history and every trial. */

import { type ReactNode, useMemo } from "react";
import type { StudyData, TrialData } from "../../../../analysis/tuning/study-data.ts";
import { ChartFigure } from "../../../../web/charts/chart-figure.tsx";
import type { XyData } from "../../../../web/charts/chart-types.ts";
import { fitAxis } from "../../../../web/charts/fit-axis.ts";
import { XyChart } from "../../../../web/charts/xy-chart.tsx";
import type { PageProps } from "../../../../web/page.ts";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { valueText } from "../../../../web/picture/trials/trials-picture.tsx";
import { trialsTopic } from "../../../../web/picture/trials/trials-topic.tsx";
import { saveFile } from "../../../../web/shell/save-file.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import { SpaceForm } from "./space-form.tsx";

const CHART_HEIGHT_PX = 220;

export function topicOf(input: TopicInput<"trials">): TopicParts {
  return trialsTopic(input.assigns.study, input);
}

export function PageComponent(page: PageProps<"trials">): ReactNode {
  const { assigns, select, params, setParams } = page;
  const isEditing = params["isEditing"] === true;
  const setEditing = (value: boolean): void => setParams({ ...params, isEditing: value });
  const toggle = (
    <Button pressed={isEditing} onPress={() => setEditing(!isEditing)}>
      Define a search space
    </Button>
  );
  return (
    <Page label="Trials">
      <PageTopic of={topicOf} page={page} />
      {assigns.study && <p className="part-lead">{bestText(assigns.study)}</p>}
      <Card
        title="Your own search space"
        hint="Float, integer, log, step, categorical and conditional parameters"
        action={toggle}
      >
        {isEditing ? <SpaceForm onStarted={() => setEditing(false)} /> : null}
      </Card>
      {assigns.study && (
        <Details title="Optimisation history and all trials">
          <Study study={assigns.study} select={select} />
        </Details>
      )}
    </Page>
  );
}

function bestText(study: StudyData): string {
  const best = study.trials[study.best ?? -1];
  if (best === undefined) return "No trial is complete yet.";
  const point = Object.entries(best.point).map(([name, value]) => `${name} = ${valueText(value)}`);
  return `Best is trial ${best.number}: ${point.join(", ")}`;
}

function Study({
  study,
  select,
}: {
  readonly study: StudyData;
  readonly select: (pid: string) => void;
}): ReactNode {
  const { trials, parameters } = study;
  const columns = useMemo(() => columnsOf(parameters), [parameters]);
  const history = useMemo(() => historyOf(study), [study]);
  return (
    <>
      <ChartFigure title="Optimisation history" hint="The value of each trial, and the best so far">
        <XyChart data={history} height={CHART_HEIGHT_PX} />
      </ChartFigure>
      <Card
        title="All trials"
        hint={`Sampler: ${study.sampler}. Change it under Tools → Parameters`}
        action={<DownloadButton />}
      >
        <Table
          label="Trials"
          columns={columns}
          rows={trials}
          rowId={(trial) => String(trial.number)}
          onSelect={(trial) => select(trial.pid)}
          empty="No trial has started yet."
        />
      </Card>
    </>
  );
}

function DownloadButton(): ReactNode {
  const session = useSession();
  const download = async (): Promise<void> => {
    const file = await session.exportRun("trials-csv");
    if (file !== null) saveFile(file.fileName, new Blob([file.text], { type: file.mime }));
  };
  return <Button onPress={() => void download()}>Download CSV</Button>;
}

function columnsOf(parameters: readonly string[]): readonly Column<TrialData>[] {
  return [
    { title: "Trial", value: (trial) => trial.number, numeric: true, widthPx: 80 },
    {
      title: "Value",
      value: (trial) => trial.value,
      render: (trial) => valueText(trial.value),
      numeric: true,
    },
    ...parameters.map((name) => ({
      title: name,
      value: ({ point }: TrialData) =>
        typeof point[name] === "number" ? point[name] : valueText(point[name]),
      render: ({ point }: TrialData) => valueText(point[name]),
      numeric: true,
    })),
    { title: "State", value: (trial) => trial.state },
    { title: "Worker", value: (trial) => trial.worker },
  ];
}

function historyOf({ trials, trialsMax, direction }: StudyData): XyData {
  const results = trials.flatMap(({ number, value }) => (value === null ? [] : [{ x: number, y: value }]));
  const values = results.length === 0 ? [0] : results.map(({ y }) => y);
  const better = direction === "minimize" ? Math.min : Math.max;
  let best = values[0] as number;
  const points = results.map(({ x, y }) => {
    best = better(best, y);
    return { x, y: best };
  });
  return {
    x: { title: "trial", domain: [0, trialsMax] },
    y: { title: "value", ...fitAxis(values, [best]) },
    series: [
      { id: "best", label: "Best so far", kind: "step", points, colour: "var(--series-1)", widthPx: 2 },
    ],
    dots: results.map(({ x, y }) => ({
      id: x,
      x,
      y,
      label: `Trial ${x}: ${valueText(y)}`,
      colour: "var(--series-5)",
      radiusPx: 3,
      fillOpacity: 0.6,
    })),
  };
}
