/** A study of an objective function: the best point, the optimisation history and every trial. */

import { type ReactNode, useMemo } from "react";
import { ChartFigure } from "../../../../web/charts/chart-figure.tsx";
import type { XyData } from "../../../../web/charts/chart-types.ts";
import { XyChart } from "../../../../web/charts/xy-chart.tsx";
import type { PageProps } from "../../../../web/page.ts";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { StatCards } from "../../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import { saveFile } from "../../../../web/shell/save-file.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import type { StudyAssigns, TrialRow } from "../view/trials-view.ts";
import { SpaceForm } from "./space-form.tsx";

const CHART_HEIGHT_PX = 220;

function textOf(value: number | string | boolean | null | undefined): string {
  return typeof value === "number" ? String(Number(value.toPrecision(4))) : String(value ?? "–");
}

export function PageComponent({ assigns, select, params, setParams }: PageProps<"trials">): ReactNode {
  const { study } = assigns;
  const isEditing = params["isEditing"] === true;
  const setEditing = (value: boolean): void => setParams({ ...params, isEditing: value });
  const toggle = (
    <Button pressed={isEditing} onPress={() => setEditing(!isEditing)}>
      Define a search space
    </Button>
  );
  return (
    <Page label="Trials">
      <Card
        title="Your own search space"
        hint="Float, integer, log, step, categorical and conditional parameters"
        action={toggle}
      >
        {isEditing ? <SpaceForm onStarted={() => setEditing(false)} /> : null}
      </Card>
      {study === null ? <p>No study is running.</p> : <Study study={study} select={select} />}
    </Page>
  );
}

function Study({
  study,
  select,
}: {
  readonly study: StudyAssigns;
  readonly select: (pid: string) => void;
}): ReactNode {
  const { best, trials, parameters } = study;
  const columns = useMemo(() => columnsOf(parameters), [parameters]);
  const history = useMemo(() => historyOf(study), [study]);
  const count = (state: string): number => trials.filter((trial) => trial.state === state).length;
  const stats = [
    { label: "Best value", value: textOf(best?.value), detail: `${study.direction} ${study.id}` },
    {
      label: "Trials complete",
      value: `${count("complete")} of ${study.trialsMax}`,
      detail: `${count("fail")} failed`,
    },
    { label: "Sampler", value: study.sampler, detail: "change it under Tools → Parameters" },
  ];
  const point = Object.entries(best?.point ?? {}).map(([name, value]) => `${name} = ${textOf(value)}`);
  return (
    <>
      <StatCards label="Study" stats={stats} />
      <ChartFigure
        title="Optimisation history"
        hint={
          best === null ? "No trial is complete yet." : `Best is trial ${best.number}: ${point.join(", ")}`
        }
      >
        <XyChart data={history} height={CHART_HEIGHT_PX} />
      </ChartFigure>
      <Card title="All trials" action={<DownloadButton />}>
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

function columnsOf(parameters: readonly string[]): readonly Column<TrialRow>[] {
  return [
    { title: "Trial", value: (trial) => trial.number, numeric: true, widthPx: 80 },
    { title: "Value", value: (trial) => trial.value, render: (trial) => textOf(trial.value), numeric: true },
    ...parameters.map((name) => ({
      title: name,
      value: ({ point }: TrialRow) => (typeof point[name] === "number" ? point[name] : textOf(point[name])),
      render: ({ point }: TrialRow) => textOf(point[name]),
      numeric: true,
    })),
    { title: "State", value: (trial) => trial.state },
    { title: "Worker", value: (trial) => trial.worker },
  ];
}

function historyOf({ trials, trialsMax, direction }: StudyAssigns): XyData {
  const results = trials.flatMap(({ number, value }) => (value === null ? [] : [{ x: number, y: value }]));
  const values = results.length === 0 ? [0] : results.map(({ y }) => y);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const better = direction === "minimize" ? Math.min : Math.max;
  let best = values[0] as number;
  const points = results.map(({ x, y }) => {
    best = better(best, y);
    return { x, y: best };
  });
  const unit = 10 ** Math.floor(Math.log10(high - low || 1));
  return {
    x: { title: "trial", domain: [0, trialsMax] },
    y: { title: "value", domain: [Math.floor(low / unit) * unit, (Math.floor(high / unit) + 1) * unit] },
    series: [
      { id: "best", label: "Best so far", kind: "step", points, colour: "var(--series-1)", widthPx: 2 },
    ],
    dots: results.map(({ x, y }) => ({
      id: x,
      x,
      y,
      label: `Trial ${x}: ${textOf(y)}`,
      colour: "var(--series-5)",
      radiusPx: 3,
      fillOpacity: 0.6,
    })),
  };
}
