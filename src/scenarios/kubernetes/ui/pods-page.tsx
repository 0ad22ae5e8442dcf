/** The Pods page: what Kubernetes believes, beside what the Raft members are doing. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  type CardPanel,
  defineTable,
  flagCell,
  formatCell,
  listActionForms,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { secondsText } from "#dashboard/parts/widgets/words.ts";
import { manifestsOf } from "../manifests.ts";
import type { OperationRow, PodsData } from "../view/pods-view.ts";
import { PodsPicture } from "./pods-picture.tsx";
import { nextRollout, outcomeOf } from "./rollout.ts";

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
  const { data } = page.assigns;
  if (data === null) return <Page label="Pods">{null}</Page>;
  return (
    <Page label="Pods">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(data, page)} />
    </Page>
  );
}

// Below the Pods picture: what each rollout and drain cost, the StatefulSet, and its manifests.

function declareDetails(data: PodsData, page: PageProps<"pods">): Sections {
  return {
    "Rollouts, drains and autoscaling": () => [declareOperations(data), declarePods(data, page)],
    "Kubernetes manifests"() {
      const code = manifestsOf(data.settings);
      const onPress = (): void => saveFile("mabeam.yaml", new Blob([code], { type: "application/yaml" }));
      return [
        {
          title: "Manifests",
          hint: "For the current settings",
          controls: [{ label: "Download YAML", onPress }],
          code,
        },
      ];
    },
  };
}

function declareOperations({ operations }: PodsData): CardPanel {
  const describeQuorum = ({ quorumLostUs, isOver }: OperationRow): string =>
    `${quorumLostUs > 0 ? `Lost for ${formatDuration(quorumLostUs)}` : "Held"}${isOver ? "" : " so far"}`;
  return {
    title: "Rollouts and drains",
    hint: "Newest first. Kubernetes' timers run ten times as fast as real ones.",
    controls: listActionForms({
      roll_out_pods: "Rolling update",
      drain_workers: "Drain workers",
      uncordon_workers: "Uncordon workers",
      set_disruption_budget: "Disruption budget",
    }),
    table: defineTable({
      rows: operations.toReversed(),
      id: (row) => `${row.kind} ${row.startedUs}`,
      columns: {
        Operation: (row) => `${row.kind} with ${row.safeguard}`,
        "Raft quorum": (row) => flagCell(describeQuorum(row), row.quorumLostUs > 0),
        Started: (row) => formatCell(row.startedUs, secondsText),
        ...(operations[0]?.failedRequests !== undefined && {
          "Requests lost": (row: OperationRow) => row.failedRequests ?? null,
        }),
      },
      empty: "None has started.",
    }),
  };
}

function declarePods(data: PodsData, { selection, select, act }: PageProps<"pods">): CardPanel {
  const { settings, evictions, pods, taskEveryMs } = data;
  const { maxUnavailable, voters, maxReplicas, targetTasksPerSecond } = settings;
  const budget =
    maxUnavailable === null ? "No disruption budget" : `Disruption budget: at most ${maxUnavailable} down`;
  const setInterval = (value: number): void =>
    act({ kind: "set_config", target: "network", path: "agents.task_interval_ms", value });
  return {
    title: "StatefulSet mabeam",
    hint: `${budget}; ${evictions.allowed} evicted, ${evictions.refused} refused. The autoscaler keeps ${voters} to ${maxReplicas} pods, and aims at ${targetTasksPerSecond} training tasks a second on each.`,
    controls: [
      { label: "Double load", onPress: () => setInterval(Math.round(taskEveryMs / 2)) },
      { label: "Normal load", onPress: () => setInterval(taskEveryMs) },
    ],
    table: defineTable({
      rows: pods,
      id: (row) => row.node,
      selected: selection,
      onSelect: (row) => select(row.node),
      columns: {
        Pod: (row) => `${row.pod} (${row.node})`,
        Status: (row) => row.status,
        Ready: (row) => (row.isReady ? "yes" : "no"),
        "Raft member": (row) => row.raftRole ?? "not running",
        "Commit index": (row) => row.commitIndex,
        Worker: (row) => row.worker,
        Revision: (row) => row.revision,
        Restarts: (row) => row.restarts,
      },
      empty: "There is no pod.",
    }),
  };
}
