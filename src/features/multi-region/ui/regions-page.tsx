/** The Regions page: the map, and below it the measurements, the comparison of placements and the tables. */

import type { ReactNode } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { CommandSelect } from "../../../web/parts/command-select.tsx";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { placeName } from "../model/names.ts";
import type { NodeRow, RegionsData } from "../view/regions-view.ts";
import { ComparisonCard } from "./comparison-card.tsx";
import { formatAvailability, formatCost } from "./format.ts";
import { type Domain, domainsIn, outagesIn, outcomeOf, toggleLabel } from "./regions.ts";
import { RegionsPicture } from "./regions-picture.tsx";
import { TablesEditor } from "./tables-editor.tsx";
import "./regions-page.css";

const COLUMNS: readonly Column<NodeRow>[] = [
  { title: "Node", value: (row) => row.node, widthPx: 80 },
  { title: "Region", value: (row) => placeName(row.region), widthPx: 130 },
  { title: "Zone", value: (row) => placeName(row.zone), widthPx: 140 },
  { title: "Raft member", value: (row) => (row.isUp ? row.raftRole : "down"), widthPx: 130 },
  { title: "Agents", value: (row) => row.agents },
];

function statsOf(data: RegionsData): readonly Stat[] {
  const { costPerHour: cost, client, acknowledged, failed } = data;
  const details = {
    writing: `${acknowledged} of ${pluralize(acknowledged + failed, "write")} within 1 s`,
    failing: "writes are timing out",
    down: "the client is down",
  };
  return [
    {
      label: "Commit latency so far, p50",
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

function Placements({ data: { placements, nodes } }: { readonly data: RegionsData }): ReactNode {
  const session = useSession();
  const [regions, zones] = [domainsIn(nodes, "region").length, domainsIn(nodes, "zone").length];
  return (
    <div className="control-row regions-controls">
      <CommandSelect
        label="Restart with the nodes in"
        placeholder={`${regions} ${regions > 1 ? "regions" : "region"}, ${zones} ${zones > 1 ? "zones" : "zone"} (now)`}
        options={placements.map(({ title, zones: value }) => [value, title])}
        verb="Restart"
        onRun={(placement) => void reopenWith(session, { placement })}
      />
    </div>
  );
}

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"regions">): TopicParts | null {
  if (data === null) return null;
  const toggle = ({ level, name, isDown }: Domain): void =>
    act({ kind: isDown ? "end_outage" : "begin_outage", target: "network", level, name });
  const next = (outagesIn(data.nodes)[0] ?? domainsIn(data.nodes, "region")[0]) as Domain;
  return {
    outcome: outcomeOf(data),
    action: { label: toggleLabel(next), onPress: () => toggle(next) },
    picture: <RegionsPicture {...{ data, toggle, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"regions">): ReactNode {
  const { assigns, selection, select, act } = page;
  const { data } = assigns;
  const parameters = useRun((run) => run.parameters);
  if (data === null || parameters === null) return <Page label="Regions">{null}</Page>;
  const invoke = (): void => act({ kind: "request_on_demand_tasks", target: "network", count: 3 });
  return (
    <Page label="Regions">
      <PageTopic of={topicOf} page={page} />
      <Details title="Latency, availability and cost">
        <Placements data={data} />
        <StatCards label="This placement" stats={statsOf(data)} />
        <ComparisonCard data={data} parameters={parameters} />
        <Grid>
          <TimeSeries title="Commit latency" unit="ms" timeS={data.timeS} lines={data.latencyMs} />
          <TimeSeries title="Writes" unit="/s" timeS={data.timeS} lines={data.writes} />
        </Grid>
      </Details>
      <Details title="Nodes and on-demand agents">
        <Card
          title="Nodes"
          hint={`The client runs on ${data.clientNode}, outside every zone, and writes five times a second`}
        >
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
        <Card
          title="On-demand agents"
          hint="They start for a request, stop when idle, and are billed only while they run"
          action={<Button onPress={invoke}>Invoke 3 tasks</Button>}
        >
          <StatCards label="On-demand figures" stats={onDemandStatsOf(data)} />
        </Card>
      </Details>
      <Details title="Latency and price tables (made-up examples)">
        <TablesEditor parameters={parameters} />
      </Details>
    </Page>
  );
}
