/** What the page of the user's tree draws and says, from the view's data. */

import type { Restart } from "../../../../host/assigns/supervision.ts";
import type { AssignsByView } from "../../../../host/assigns/views.ts";
import { type Lane, lanesOf, restartOutcome } from "../../../../web/picture/supervision/restart-lanes.ts";
import type { TopicOutcome } from "../../../../web/picture/topic.tsx";
import type { CrashImpact } from "../model/crash-impact.ts";
import { processesOf } from "../model/tree.ts";
import { impactSentence } from "./impact-text.ts";

type TreeData = AssignsByView["tree-editor"];

export function treeLanes({ tree, running }: TreeData, restart: Restart | null): readonly Lane[] {
  const processes = processesOf(tree).map(({ spec, parent }) => ({
    ...{ id: spec.id, parent: parent?.id ?? null, label: spec.id, kind: spec.type, restart: spec.restart },
    strategy: spec.type === "supervisor" ? spec.strategy : null,
    isRunning: running.includes(spec.id),
  }));
  return lanesOf(processes, restart);
}

/** The worker whose crash restarts the fewest others, but some: it shows a strategy without an escalation. */
export function preselected({ tree, impacts }: TreeData): string {
  const workers = processesOf(tree).flatMap(({ spec }) => (spec.type === "worker" ? spec.id : []));
  const candidates = impacts
    .filter(({ id, restarts }) => workers.includes(id) && restarts.includes(id))
    .toSorted((a, b) => a.restarts.length - b.restarts.length);
  return (
    (candidates.find(({ restarts }) => restarts.length > 1) ?? candidates[0])?.id ?? workers[0] ?? tree.id
  );
}

export function forecastOf(impact: CrashImpact | undefined): Readonly<Record<string, string>> {
  const { restarts = [], stops = [] } = impact ?? {};
  return Object.fromEntries([
    ...restarts.map((id) => [id, "would restart"]),
    ...stops.map((id) => [id, "would stop for good"]),
  ]);
}

/** While the application is down, only the escalation that ended it is worth drawing. */
export function shownRestart({ tree, running, restart }: TreeData): Restart | null {
  return running.includes(tree.id) || restart?.steps.some(({ row }) => row === tree.id) ? restart : null;
}

export function treeOutcome(data: TreeData, restart: Restart | null, chosen: string): TopicOutcome {
  const { tree, impacts, running } = data;
  if (impacts[0]?.outcome === "not_started")
    return {
      tone: "bad",
      text: "The application does not start: a worker depends on a process that starts after it.",
    };
  if (restart !== null) return restartOutcome(treeLanes(data, restart), restart);
  if (!running.includes(tree.id))
    return {
      tone: "bad",
      text: `The application is down: nothing restarts its root supervisor, ${tree.id}.`,
    };
  const impact = impacts.find(({ id }) => id === chosen);
  return { tone: "neutral", text: impact === undefined ? "" : impactSentence(impact) };
}
