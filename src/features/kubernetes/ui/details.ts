/** Below the Pods picture: what each rollout and drain cost, the StatefulSet, and its manifests. */

import type { PageProps } from "../../../web/page.ts";
import {
  type CardPanel,
  defineTable,
  flagCell,
  formatCell,
  listActionForms,
  type Sections,
} from "../../../web/parts/panel-types.ts";
import { saveFile } from "../../../web/shell/save-file.ts";
import { formatDuration } from "../../../web/widgets/format.ts";
import { secondsText } from "../../../web/widgets/words.ts";
import { manifestsOf } from "../manifests.ts";
import type { OperationRow, PodsData } from "../view/pods-view.ts";

export function declareDetails(data: PodsData, page: PageProps<"pods">): Sections {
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
