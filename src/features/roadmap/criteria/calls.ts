/** The criteria on blocking calls and Comms. */

import { callCount, longJobs, requestStorm, stalledWriters } from "../experiments/calls.ts";
import { type Criterion, defineCriterion } from "./criterion.ts";

const page = "bottlenecks";

/** In percent; null where there was nothing to reduce. */
function reduction(after: number | null, before: number | null): number | null {
  return after === null || before === null || before === 0 ? null : 100 * (1 - after / before);
}

export const CALL_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    id: "cast_instead_of_call",
    title: "Cast instead of call",
    method:
      "Blocking calls per task to Comms, the event store and telemetry are counted against stage 1. The value is the smallest of the three reductions; a lost event fails it.",
    phase: 2,
    kind: "simulated",
    unit: "%",
    target: { comparison: ">=", value: 50 },
    flags: ["cast_notify", "cast_events", "cast_telemetry"],
    experiment: callCount,
    baselineStage: 1,
    sample(readings, baseline) {
      const edges = ["toComms", "toEventStore", "toTelemetry"] as const;
      const reductions = edges.flatMap((edge) => reduction(readings[edge], baseline[edge]) ?? []);
      return readings.lostEvents === 0 && reductions.length === edges.length ? Math.min(...reductions) : null;
    },
    combine: "min",
    details: [
      { reading: "blockedP99Ms", title: "Caller blocked, p99", unit: "ms", combine: "max" },
      { reading: "lostEvents", title: "Lost events", unit: "events", combine: "sum" },
    ],
    shownAt: { seconds: 5, page },
  }),
  defineCriterion({
    id: "cqrs_reads",
    title: "CQRS read tables",
    method:
      "The five servers that own read tables are suspended for about a second. The value is the worst p99 of the reads of their data.",
    phase: 2,
    kind: "simulated",
    unit: "ms",
    target: { comparison: "<", value: 1 },
    flags: [
      "roster_read_table",
      "directory_read_table",
      "variables_read_table",
      "events_read_table",
      "limiter_table",
    ],
    experiment: stalledWriters,
    sample: ({ readP99Ms }) => readP99Ms,
    combine: "max",
    details: [
      { reading: "stalenessMs", title: "Staleness at most", unit: "ms", combine: "max" },
      { reading: "reads", title: "Reads", unit: "reads", combine: "sum" },
    ],
    shownAt: { seconds: 3.8, page },
  }),
  defineCriterion({
    id: "task_delegation",
    title: "Task delegation",
    method:
      "Four servers get long jobs: a slow load, a silent peer, a silent probe and a slow commit. The value is the worst p99 of how long other messages have waited in their mailboxes; a leaked task fails it.",
    phase: 2,
    kind: "simulated",
    unit: "ms",
    target: { comparison: "<", value: 10 },
    flags: ["async_lifecycle", "concurrent_requests", "pool_checkout", "parallel_health_checks"],
    experiment: longJobs,
    sample: ({ waitP99Ms, leakedTasks }) => (leakedTasks === 0 ? waitP99Ms : null),
    combine: "max",
    details: [
      { reading: "mailbox", title: "Deepest mailbox", unit: "messages", combine: "max" },
      { reading: "leakedTasks", title: "Leaked tasks", unit: "tasks", combine: "sum" },
    ],
    shownAt: { seconds: 3, page },
  }),
  defineCriterion({
    id: "comms_supervised",
    title: "Comms supervised",
    method:
      "Helpers are killed during a storm of asynchronous requests. Orphaned helpers, crashes that no caller was told of, and requests that Comms left unanswered are counted.",
    phase: 3,
    kind: "simulated",
    unit: "failures",
    target: { comparison: "=", value: 0 },
    flags: ["supervised_async_requests"],
    experiment: requestStorm,
    sample: ({ orphans, unreported, unanswered }) =>
      orphans === null || unreported === null || unanswered === null
        ? null
        : orphans + unreported + unanswered,
    combine: "sum",
    details: [
      { reading: "requests", title: "Requests", unit: "requests", combine: "sum" },
      { reading: "kills", title: "Helpers killed", unit: "helpers", combine: "sum" },
      { reading: "orphans", title: "Orphans at once", unit: "orphans", combine: "max" },
    ],
    shownAt: { seconds: 2, page: "supervision" },
  }),
  defineCriterion({
    id: "call_reduction",
    title: "50% call reduction",
    method:
      "Every wait of an agent or a service for another process is counted in the kernel, per finished task, against stage 1 on the same seed. The waits of helper tasks, which need their answer, are not counted.",
    phase: "global",
    kind: "simulated",
    unit: "%",
    target: { comparison: ">=", value: 50 },
    flags: ["parallel_health_checks"],
    experiment: callCount,
    baselineStage: 1,
    sample: (readings, baseline) => reduction(readings.callsPerTask, baseline.callsPerTask),
    combine: "min",
    details: [{ reading: "callsPerTask", title: "Blocking calls per task", unit: "calls" }],
    shownAt: { seconds: 5, page },
  }),
];
