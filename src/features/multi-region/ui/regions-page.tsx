/** The Regions page: the live placement, the comparison with others, the on-demand agents and the tables. */

import type { ReactNode } from "react";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { LEVELS } from "../model/names.ts";
import type { NodeRow, RegionsData } from "../view/regions-view.ts";
import { ComparisonCard } from "./comparison-card.tsx";
import { formatAvailability, formatCost } from "./format.ts";
import { TablesEditor } from "./tables-editor.tsx";
import "./regions-page.css";

const LEAD =
  "A client writes to the real Raft log five times a second. Latencies and prices come from the tables below, whose defaults are made up.";

const COLUMNS: readonly Column<NodeRow>[] = [
  { title: "Node", value: (row) => row.node, widthPx: 80 },
  { title: "Region", value: (row) => row.region, widthPx: 130 },
  { title: "Zone", value: (row) => row.zone, widthPx: 140 },
  { title: "Raft member", value: (row) => (row.isUp ? row.raftRole : "down"), widthPx: 130 },
  { title: "Agents", value: (row) => row.agents },
];

function statsOf(data: RegionsData): readonly Stat[] {
  const { costPerHour: cost, client, acknowledged, failed } = data;
  const details = {
    writing: `${acknowledged} of ${acknowledged + failed} writes within 1 s`,
    failing: "writes are timing out",
    down: "the client is down",
  };
  return [
    {
      label: "Commit latency, p50",
      value: formatDuration(data.commitP50Us),
      detail: `p99 ${formatDuration(data.commitP99Us)}`,
    },
    {
      label: "Availability",
      value: formatAvailability(data.availability),
      detail: details[client],
      tone: client === "writing" ? undefined : "bad",
    },
    {
      label: "Cost per hour",
      value: formatCost(cost.total),
      detail: `nodes ${formatCost(cost.nodes)}, transfer ${formatCost(cost.transfer)}, on-demand agents ${formatCost(cost.onDemand)}`,
    },
    {
      label: "Raft leader",
      value: data.leaderZone ?? "None",
      tone: data.leaderZone === null ? "warning" : undefined,
    },
  ];
}

function onDemandStatsOf({ onDemand, costPerHour }: RegionsData): readonly Stat[] {
  return [
    { label: "Tasks served", value: `${onDemand.served}`, detail: `${onDemand.queued} queued` },
    {
      label: "Cold response, p50",
      value: formatDuration(onDemand.coldP50Us),
      detail: `${onDemand.coldStarts} cold starts`,
    },
    { label: "Warm response, p50", value: formatDuration(onDemand.warmP50Us) },
    {
      label: "Billed time",
      value: formatDuration(onDemand.billedUs),
      detail: `${formatCost(costPerHour.onDemand)} per hour`,
    },
  ];
}

function Outages({ nodes, act }: Pick<RegionsData, "nodes"> & Pick<LensProps<"regions">, "act">): ReactNode {
  return (
    <div className="regions-controls">
      {LEVELS.flatMap((level) =>
        [...new Set(nodes.map((row) => row[level]))].map((name) => {
          const isDown = nodes.every((row) => row[level] !== name || !row.isUp);
          const kind = isDown ? "end_outage" : "begin_outage";
          return (
            <Button key={`${level} ${name}`} onPress={() => act({ kind, target: "network", level, name })}>
              {`${isDown ? "Restore" : "Take down"} ${level} ${name}`}
            </Button>
          );
        }),
      )}
    </div>
  );
}

export function Lens({ assigns, selection, select, act }: LensProps<"regions">): ReactNode {
  const { data } = useThrottled(assigns);
  const parameters = useRun((run) => run.parameters);
  const invoke = (): void => act({ kind: "request_on_demand_tasks", target: "network", count: 3 });
  return (
    <Page label="Regions" lead={LEAD}>
      {data === null || parameters === null ? null : (
        <>
          <StatCards label="This placement" stats={statsOf(data)} />
          <ComparisonCard data={data} parameters={parameters} />
          <Card title="Nodes and outages" hint={`The client runs on ${data.clientNode}, outside every zone`}>
            <Outages nodes={data.nodes} act={act} />
            <Table
              label="Nodes"
              columns={COLUMNS}
              rows={data.nodes}
              rowId={(row) => row.node}
              selected={selection}
              onSelect={(row) => select(row.node)}
              empty="There is no node."
            />
          </Card>
          <Grid>
            <TimeSeries title="Commit latency" unit="ms" timeS={data.timeS} lines={data.latencyMs} />
            <TimeSeries title="Writes" unit="/s" timeS={data.timeS} lines={data.writes} />
          </Grid>
          <Card
            title="On-demand agents"
            hint="They start for a request, stop when idle, and are billed only while they run"
            action={<Button onPress={invoke}>Invoke 3 tasks</Button>}
          >
            <StatCards label="On-demand figures" stats={onDemandStatsOf(data)} />
          </Card>
          <TablesEditor parameters={parameters} />
        </>
      )}
    </Page>
  );
}
