/** The Pods page: what Kubernetes believes, beside what the Raft members are doing. */

import type { ReactNode } from "react";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { saveFile } from "../../../web/shell/save-file.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration, formatTime } from "../../../web/widgets/format.ts";
import { manifestsOf } from "../manifests.ts";
import { PROBE_TEXT } from "../model/names.ts";
import { quorumOf } from "../model/settings.ts";
import type { OperationReading, PodReading } from "../readings.ts";
import type { PodsData } from "../view/pods-view.ts";
import { Experiments } from "./experiments.tsx";
import "./pods-page.css";

const LEAD =
  "A model of Kubernetes, with its timers ten times as fast, runs the real Raft members and agents as pods.";

const COLUMNS: readonly Column<PodReading>[] = [
  { title: "Pod", value: ({ pod, node }) => `${pod} (${node})`, widthPx: 140 },
  { title: "Status", value: (row) => row.status, widthPx: 150 },
  { title: "Ready", value: (row) => (row.isReady ? "yes" : "no"), widthPx: 80 },
  { title: "Raft member", value: (row) => row.raftRole ?? "not running" },
  { title: "Commit index", value: (row) => row.commitIndex, numeric: true },
  { title: "Worker", value: (row) => row.worker, numeric: true, widthPx: 90 },
  { title: "Revision", value: (row) => row.revision, numeric: true, widthPx: 90 },
  { title: "Restarts", value: (row) => row.restarts, numeric: true, widthPx: 90 },
];

const OPERATION_COLUMNS: readonly Column<OperationReading>[] = [
  { title: "Operation", value: ({ kind, safeguard }) => `${kind} with ${safeguard}`, widthPx: 220 },
  {
    title: "Raft quorum",
    value: ({ quorumLostUs }) => quorumLostUs,
    render: ({ quorumLostUs, isOver }) => (
      <strong className={quorumLostUs > 0 ? "pods-lost" : undefined}>
        {quorumLostUs > 0 ? `Lost for ${formatDuration(quorumLostUs)}` : "Held"}
        {isOver ? "" : " so far"}
      </strong>
    ),
    widthPx: 200,
  },
  { title: "Started", value: ({ startedUs }) => startedUs, render: ({ startedUs }) => formatTime(startedUs) },
];

const FAILED_COLUMN: Column<OperationReading> = {
  title: "Failed requests",
  value: (row) => row.failedRequests ?? null,
  numeric: true,
  widthPx: 140,
};

function operationStat(last: OperationReading | undefined): Stat {
  if (last === undefined)
    return { label: "Quorum in the last rollout", value: "–", detail: "start one below" };
  const { kind, safeguard, isOver, quorumLostUs } = last;
  const label = `Quorum in ${isOver ? "the last" : "this"} ${kind}`;
  if (quorumLostUs > 0)
    return {
      label,
      value: "Lost",
      detail: `for ${formatDuration(quorumLostUs)}, with ${safeguard}`,
      tone: "bad",
    };
  const detail = `${isOver ? "throughout" : "so far"}, with ${safeguard}`;
  return { label, value: "Held", detail, tone: isOver ? "good" : undefined };
}

function requestStats(last: OperationReading | undefined): readonly Stat[] {
  if (last?.failedRequests === undefined) return [];
  const { kind, isOver, failedRequests } = last;
  const detail = `in ${isOver ? "the last" : "this"} ${kind}`;
  return [
    {
      label: "Failed requests",
      value: `${failedRequests}`,
      detail,
      tone: failedRequests > 0 ? "bad" : undefined,
    },
  ];
}

function statsOf(data: PodsData): readonly Stat[] {
  const { settings, pods, revision, draining, evictions, quorum } = data;
  const updated = pods.filter((pod) => pod.revision === revision && pod.isReady).length;
  return [
    operationStat(data.operations.at(-1)),
    ...requestStats(data.operations.at(-1)),
    {
      label: "Raft voters up now",
      value: `${data.votersUp} of ${settings.voters}`,
      detail: { held: `a quorum needs ${quorumOf(settings)}`, lost: "no quorum", unknown: "starting" }[
        quorum
      ],
      tone: quorum === "lost" ? "bad" : undefined,
    },
    data.isControlPlaneUp
      ? {
          label: "Ready pods",
          value: `${data.ready} of ${data.replicas}`,
          detail: `autoscaler range: ${settings.voters} to ${settings.maxReplicas}`,
        }
      : { label: "Ready pods", value: "Unknown", detail: "the control plane is down", tone: "bad" },
    {
      label: data.isRollingOut ? "Pods updated" : "Revision",
      value: data.isRollingOut ? `${updated} of ${data.replicas}` : `${revision}`,
      detail: PROBE_TEXT[settings.readinessProbe].passes,
    },
    {
      label: "Disruption budget",
      value: settings.maxUnavailable === null ? "None" : `Max ${settings.maxUnavailable} down`,
      detail: `${draining.length > 0 ? `draining ${draining.join(", ")}; ` : ""}${evictions.allowed} evicted, ${evictions.refused} refused`,
    },
  ];
}

function Manifests({ settings }: Pick<PodsData, "settings">): ReactNode {
  const text = manifestsOf(settings);
  const save = (): void => saveFile("mabeam.yaml", new Blob([text], { type: "application/yaml" }));
  return (
    <Card
      title="Manifests"
      hint="For the current settings"
      action={<Button onPress={save}>Download YAML</Button>}
    >
      <details className="pods-manifests">
        <summary>Show YAML</summary>
        <pre>{text}</pre>
      </details>
    </Card>
  );
}

export function Lens({ assigns, selection, select, act }: LensProps<"pods">): ReactNode {
  const { data } = useThrottled(assigns);
  return (
    <Page label="Pods" lead={LEAD}>
      {data === null ? null : (
        <>
          <StatCards label="Cluster" stats={statsOf(data)} />
          <Experiments data={data} act={act} />
          {data.operations.length < 2 ? null : (
            <Card title="Rollouts and drains" hint="Newest first">
              <Table
                label="Rollouts and drains"
                columns={
                  data.operations[0]?.failedRequests === undefined
                    ? OPERATION_COLUMNS
                    : [...OPERATION_COLUMNS, FAILED_COLUMN]
                }
                rows={data.operations.toReversed()}
                rowId={({ kind, startedUs }) => `${kind} ${startedUs}`}
                visibleRowsMax={4}
                empty="None has started."
              />
            </Card>
          )}
          <Card
            title="StatefulSet mabeam"
            hint={data.cordoned.length === 0 ? "" : `Cordoned workers: ${data.cordoned.join(", ")}`}
          >
            <Table
              label="Pods of the StatefulSet"
              columns={COLUMNS}
              rows={data.pods}
              rowId={(row) => row.node}
              selected={selection}
              onSelect={(row) => select(row.node)}
              empty="There is no pod."
            />
          </Card>
          <Grid>
            <TimeSeries title="Readiness and quorum" unit="pods" {...data.availability} />
            <TimeSeries title="Autoscaler metric" unit="tasks/s" {...data.load} />
          </Grid>
          <Manifests settings={data.settings} />
        </>
      )}
    </Page>
  );
}
