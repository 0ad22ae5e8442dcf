/** The Pods page: what Kubernetes believes, beside what the Raft members are doing. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { saveFile } from "../../../web/shell/save-file.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration, formatTime } from "../../../web/widgets/format.ts";
import { manifestsOf } from "../manifests.ts";
import type { OperationReading, PodReading } from "../readings.ts";
import type { PodsData } from "../view/pods-view.ts";
import { Experiments } from "./experiments.tsx";
import { PodsPicture } from "./pods-picture.tsx";
import { nextRollout, outcomeOf } from "./rollout.ts";
import "./pods-page.css";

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
      <strong className={quorumLostUs > 0 ? "error-text pods-lost" : undefined}>
        {quorumLostUs > 0 ? `Lost for ${formatDuration(quorumLostUs)}` : "Held"}
        {isOver ? "" : " so far"}
      </strong>
    ),
    widthPx: 200,
  },
  { title: "Started", value: ({ startedUs }) => startedUs, render: ({ startedUs }) => formatTime(startedUs) },
];

const FAILED_COLUMN: Column<OperationReading> = {
  title: "Requests lost",
  value: (row) => row.failedRequests ?? null,
  numeric: true,
  widthPx: 140,
};

function budgetHint({ settings, evictions }: PodsData): string {
  const budget =
    settings.maxUnavailable === null
      ? "No disruption budget"
      : `Disruption budget: at most ${settings.maxUnavailable} down`;
  return `${budget}; ${evictions.allowed} evicted, ${evictions.refused} refused. The autoscaler keeps ${settings.voters} to ${settings.maxReplicas} pods.`;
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

function Operations({ operations }: Pick<PodsData, "operations">): ReactNode {
  return (
    <Card
      title="Rollouts and drains"
      hint="Newest first. Kubernetes' timers run ten times as fast as real ones."
    >
      <Table
        label="Rollouts and drains"
        columns={
          operations[0]?.failedRequests === undefined
            ? OPERATION_COLUMNS
            : [...OPERATION_COLUMNS, FAILED_COLUMN]
        }
        rows={operations.toReversed()}
        rowId={({ kind, startedUs }) => `${kind} ${startedUs}`}
        visibleRowsMax={4}
        empty="None has started."
      />
    </Card>
  );
}

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"pods">): TopicParts | null {
  if (data === null) return null;
  const { probe, label } = nextRollout(data);
  const last = data.operations.at(-1);
  // Operations that overlap share the blame for a lost quorum, which would spoil the comparison.
  const action =
    last?.kind === "rollout" && !last.isOver
      ? { label: "Rolling out…", onPress: undefined }
      : { label, onPress: () => act({ kind: "roll_out_pods", target: "network", probe }) };
  const toggleDrain = (worker: number): void =>
    act({
      kind: data.cordoned.includes(worker) ? "uncordon_workers" : "drain_workers",
      target: "network",
      worker,
    });
  return {
    outcome: outcomeOf(data),
    action,
    picture: <PodsPicture {...{ data, toggleDrain, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"pods">): ReactNode {
  const { assigns, selection, select, act } = page;
  const { data } = assigns;
  if (data === null) return <Page label="Pods">{null}</Page>;
  return (
    <Page label="Pods">
      <PageTopic of={topicOf} page={page} />
      <Details title="Rollouts, drains and autoscaling">
        <Experiments data={data} act={act} />
        <Operations operations={data.operations} />
      </Details>
      <Details title="StatefulSet, charts and manifests">
        <Card title="StatefulSet mabeam" hint={budgetHint(data)}>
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
      </Details>
    </Page>
  );
}
