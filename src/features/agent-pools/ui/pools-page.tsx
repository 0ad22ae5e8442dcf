/** The Pools page: the load, how the agents have tuned the system for it, and the comparison of the strategies. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatCount, formatDuration } from "../../../web/widgets/format.ts";
import { inWords } from "../model/names.ts";
import type { BatchResult } from "../model/workload-state.ts";
import type { VariableReading } from "../readings.ts";
import type { Pools } from "../view/pools-view.ts";
import { LoadSlider } from "./load-slider.tsx";
import { nextStep, poolsOutcome } from "./pools-outcome.ts";
import { PoolsPicture } from "./pools-picture.tsx";
import { SettingsCard } from "./settings-card.tsx";
import { WorkerCards } from "./worker-cards.tsx";

const VARIABLE_COLUMNS: readonly Column<VariableReading>[] = [
  { title: "Variable", value: ({ id }) => inWords(id), widthPx: 90 },
  { title: "Type", value: ({ type }) => inWords(type), widthPx: 180 },
  { title: "Value", value: ({ value }) => value, widthPx: 300 },
  { title: "Set by", value: ({ isPinned }) => (isPinned ? "you" : "agents"), widthPx: 76 },
  {
    title: "Last round",
    value: ({ lastRound }) => lastRound,
    render: ({ lastRound }) => <span title={lastRound}>{lastRound}</span>,
  },
];

function durationColumn(title: string, us: (row: BatchResult) => number): Column<BatchResult> {
  return { title, value: us, render: (row) => formatDuration(us(row)), numeric: true, widthPx: 120 };
}

const COMPARISON_COLUMNS: readonly Column<BatchResult>[] = [
  { title: "Strategy", value: ({ strategy }) => inWords(strategy), widthPx: 170 },
  durationColumn("Mean latency", ({ meanUs }) => meanUs),
  durationColumn("All done after", ({ makespanUs }) => makespanUs),
  { title: "Completed", value: ({ completed }) => completed, numeric: true, widthPx: 100 },
  {
    title: "Agents used",
    value: ({ jobsByAgent }) => Object.keys(jobsByAgent).length,
    numeric: true,
    widthPx: 110,
  },
  {
    title: "Jobs of the busiest agent",
    value: ({ jobsByAgent }) => Math.max(0, ...Object.values(jobsByAgent)),
    numeric: true,
  },
];

function statsOf({ traffic, agents, variables }: Pools): readonly Stat[] {
  const { trouble, p95Ms, remotePercent, evaluationLoss } = traffic;
  const failing = variables.find(({ isFailing }) => isFailing);
  return [
    {
      label: "Jobs completed",
      value: formatCount(traffic.completed),
      detail: trouble ?? `${traffic.open} open, ${traffic.dropped} dropped`,
      tone: trouble === null ? undefined : "bad",
    },
    {
      label: "p95 job time",
      value: formatDuration(p95Ms === null ? null : 1_000 * p95Ms),
      detail: `${traffic.retried} retried, ${traffic.rebalanced} rebalanced`,
      hint: "From a job's arrival to its result, over the last 3 s",
    },
    {
      label: "Agents in service",
      value: `${Object.values(traffic.inService).reduce((sum, size) => sum + size, 0)} of ${agents}`,
      detail: failing?.lastRound ?? `${remotePercent ?? 0}% of jobs cross nodes`,
      tone: failing && "warning",
    },
    {
      label: "Validation loss",
      value: evaluationLoss?.toFixed(2) ?? "–",
      detail: "from recent evaluation jobs",
    },
  ];
}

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
  const { assigns, act, params, setParams } = props;
  const { data } = assigns;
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
      <Details title="Load, charts, strategies and orchestration variables">
        <LoadSlider rate={data.settings.jobsPerSecond} act={act} />
        <Measurements data={data} act={act} />
      </Details>
      <Details title="Agents, quotas and settings">
        <WorkerCards data={data} {...{ act, params, setParams }}>
          <SettingsCard data={data} act={act} />
        </WorkerCards>
      </Details>
    </Page>
  );
}

function Measurements({ data, act }: { readonly data: Pools } & Pick<PageProps<"pools">, "act">): ReactNode {
  const { timeS, rates, pools, latency } = data.history;
  const compare = (): void => act({ kind: "compare_strategies", target: "world" });
  return (
    <>
      <StatCards label="Summary" stats={statsOf(data)} />
      <Grid columnMinPx={280}>
        <TimeSeries title="Jobs" unit="jobs/s" timeS={timeS} lines={rates} />
        <TimeSeries title="Pool sizes" unit="agents" timeS={timeS} lines={pools} />
        <TimeSeries title="Latency" unit="ms" timeS={timeS} lines={latency} />
      </Grid>
      <Card
        title="Strategy comparison"
        hint="arrivals pause, all agents start, and the same 30 jobs run under each strategy"
        action={
          <Button onPress={compare}>{data.isComparing ? "Comparing…" : "Compare the strategies"}</Button>
        }
      >
        <Table
          label="Strategy comparison"
          columns={COMPARISON_COLUMNS}
          rows={data.compared}
          rowId={({ strategy }) => strategy}
          empty={
            data.isComparing
              ? "Starting the agents on standby…"
              : "No results yet. A comparison takes about 10 s."
          }
        />
      </Card>
      <Card title="Orchestration variables" hint="one round of measuring and adapting per second">
        <Table
          label="Orchestration variables"
          columns={VARIABLE_COLUMNS}
          rows={data.variables}
          rowId={({ id }) => id}
          empty="No variables."
        />
      </Card>
    </>
  );
}
