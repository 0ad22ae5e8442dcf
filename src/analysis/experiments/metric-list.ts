/** The names and units of a run's metrics, so that a page can list them without loading the simulation. `trial.ts` reads them. */

import { type ResultSpec, TEAM_MESSAGES_RESULT } from "#beam/world/run-result.ts";

interface MetricEntry extends ResultSpec {
  /** What exactly is counted, and when there is no value. */
  readonly hint: string;
}

export const METRICS = [
  {
    id: "accuracy",
    kind: "final",
    better: "higher",
    title: "Validation accuracy",
    unit: "%",
    hint: "Mean over the agents, on rows excluded from training. No value until the first evaluation.",
  },
  {
    id: "committed",
    kind: "total",
    title: "Entries committed",
    unit: "",
    hint: "Highest commit index of the replicated log.",
  },
  {
    id: "activated",
    kind: "total",
    title: "Versions activated",
    unit: "",
    hint: "Accepted proposals that became the active version.",
  },
  {
    id: "first_leader",
    kind: "final",
    better: "lower",
    title: "Time to first leader",
    unit: "ms",
    hint: "No value if no leader was elected.",
  },
  { id: "elections", kind: "total", title: "Elections started", unit: "", hint: "Candidacies, won or lost." },
  {
    id: "leaders",
    kind: "total",
    title: "Leaders elected",
    unit: "",
    hint: "Elections that produced a winner.",
  },
  {
    id: "restarts",
    kind: "total",
    title: "Restarts by supervisors",
    unit: "",
    hint: "Children that were restarted.",
  },
  { id: "tasks", kind: "total", title: "Training tasks finished", unit: "", hint: "Total over all agents." },
  { id: "sent", kind: "total", title: "Messages sent", unit: "", hint: "Between nodes." },
  {
    id: "lost",
    kind: "total",
    title: "Messages lost",
    unit: "",
    hint: "Dropped by packet loss, partitions and dead nodes.",
  },
  { id: "waiting", kind: "final", title: "Queued messages", unit: "", hint: "In all mailboxes at the end." },
  { id: "processes", kind: "final", title: "Processes", unit: "", hint: "Alive at the end, on all nodes." },
  { id: "events", kind: "total", title: "Events handled", unit: "", hint: "Total over all nodes." },
] as const satisfies readonly MetricEntry[];

/** Among the results of a run with a user's own team, those that describe the platform under it. Other runs have none to set aside. */
export function listPlatformFigures(results: readonly ResultSpec[]): readonly ResultSpec[] {
  const hasOwnTeam = results.some(({ id }) => id === TEAM_MESSAGES_RESULT);
  return hasOwnTeam ? results.filter(({ id }) => METRICS.some((metric) => metric.id === id)) : [];
}

type MetricId = (typeof METRICS)[number]["id"];

/** A value for each metric; null where the run has none, for example without agents, a log or an election. */
export type Figures = Readonly<Record<MetricId, number | null>>;
