/** The names and units of a run's metrics, so that a page can list them without loading the simulation. `metrics.ts` reads them. */

interface MetricEntry {
  readonly id: string;
  readonly title: string;
  /** Empty for a plain count. */
  readonly unit: string;
  /** What exactly is counted, and when there is no value. */
  readonly hint: string;
}

export const METRICS = [
  {
    id: "accuracy",
    title: "Validation accuracy",
    unit: "%",
    hint: "Mean over the agents, on rows excluded from training. No value until the first evaluation.",
  },
  {
    id: "committed",
    title: "Entries committed",
    unit: "",
    hint: "Highest commit index of the replicated log.",
  },
  {
    id: "activated",
    title: "Versions activated",
    unit: "",
    hint: "Accepted proposals that became the active version.",
  },
  {
    id: "first_leader",
    title: "Time to first leader",
    unit: "ms",
    hint: "No value if no leader was elected.",
  },
  { id: "elections", title: "Elections started", unit: "", hint: "Candidacies, won or lost." },
  { id: "leaders", title: "Leaders elected", unit: "", hint: "Elections that produced a winner." },
  { id: "restarts", title: "Restarts by supervisors", unit: "", hint: "Children that were restarted." },
  { id: "tasks", title: "Training tasks finished", unit: "", hint: "Total over all agents." },
  { id: "sent", title: "Messages sent", unit: "", hint: "Between nodes." },
  {
    id: "lost",
    title: "Messages lost",
    unit: "",
    hint: "Dropped by packet loss, partitions and dead nodes.",
  },
  { id: "waiting", title: "Queued messages", unit: "", hint: "In all mailboxes at the end." },
  { id: "processes", title: "Processes", unit: "", hint: "Alive at the end, on all nodes." },
  { id: "events", title: "Events handled", unit: "", hint: "Total over all nodes." },
] as const satisfies readonly MetricEntry[];

export type MetricId = (typeof METRICS)[number]["id"];

export interface MetricFacts extends MetricEntry {
  readonly id: MetricId;
}

/** A value for each metric; null where the run has none, for example without agents, a log or an election. */
export type Figures = Readonly<Record<MetricId, number | null>>;
