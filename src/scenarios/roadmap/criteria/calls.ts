/** The criteria on blocking calls and Comms. */

import { NO_ANSWER } from "../experiments/call-edges.ts";
import { PROMPT_MS } from "../experiments/call-results.ts";
import {
  CAST_EDGES,
  callCount,
  FROM,
  longJobs,
  requestStorm,
  SHOWN_EDGES,
  stalledWriters,
} from "../experiments/calls.ts";
import { type Criterion, type Detail, defineCriterion, type Readings } from "./criterion.ts";
import { readDetails } from "./session-calls.ts";

const page = "bottlenecks";

/** In percent; null where there was nothing to reduce. */
function reduction(after: number, before: number): number | null {
  return before <= 0 ? null : 100 * (1 - after / before);
}

/** Null if one of them is, or if the run has lost work: dropping it is the easiest way to make fewer calls. */
function smallest(reductions: readonly (number | null)[], { lost }: Readings): number | null {
  return lost !== 0 || reductions.includes(null) ? null : Math.min(...(reductions as number[]));
}

/** A reading of `callCount`. An edge without calls has none. */
function perTask(readings: Readings, name: string): number {
  return readings[name] ?? 0;
}

function edgeDetail(reading: string): Detail {
  const words = reading.replace(NO_ANSWER, "data service").replace(" > ", " to ").replaceAll("_", " ");
  return { reading, title: `Per task, ${words}`, unit: "calls" };
}

export const CALL_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    id: "cast_instead_of_call",
    title: "Cast instead of call: calls removed on four hot paths",
    method:
      "The agents' blocking calls per task to Comms, the event store, telemetry and the gossip barrier are counted against stage 1. The value is the smallest of the four reductions. Every checkpoint, event, metric and release must still arrive.",
    phase: 2,
    kind: "simulated",
    unit: "%",
    target: { comparison: ">=", value: 50 },
    flags: ["cast_notify", "cast_events", "cast_telemetry", "barrier_counter"],
    experiment: callCount,
    baselineStage: 1,
    defects: [
      "checkpoints_not_cast",
      "events_not_cast",
      "task_metric_not_recorded",
      "barrier_releases_only_last",
    ],
    sample: (readings, baseline) =>
      smallest(
        CAST_EDGES.map((edge) => reduction(perTask(readings, edge), perTask(baseline, edge))),
        readings,
      ),
    combine: "min",
    details: [
      {
        reading: "checkpointMs",
        title: "Longest time until a checkpoint is on a backup",
        unit: "ms",
        combine: "max",
      },
      { reading: "eventMs", title: "Longest time until an event is stored", unit: "ms", combine: "max" },
      { reading: "releaseMs", title: "Longest time until the barrier releases", unit: "ms", combine: "max" },
      { reading: "lost", title: "Lost on the way", unit: "", combine: "sum" },
    ],
    shownAt: { seconds: 5, page },
  }),
  defineCriterion({
    id: "cqrs_reads",
    title: "CQRS read tables: correct reads while the writer hangs",
    method: `The five servers that own read tables are suspended for about a second, while the roster and a variable change. Every read is compared with the source of its data, and may be as old as the pause. The value is the share that are correct within ${PROMPT_MS} ms, for the worst table.`,
    phase: 2,
    kind: "simulated",
    unit: "%",
    target: { comparison: ">=", value: 100 },
    flags: [
      "roster_read_table",
      "directory_read_table",
      "variables_read_table",
      "events_read_table",
      "limiter_table",
    ],
    experiment: stalledWriters,
    defects: ["status_read_is_empty", "agent_list_is_empty", "roster_table_not_updated"],
    sample: ({ promptPercent = null }) => promptPercent,
    combine: "min",
    details: readDetails(""),
    shownAt: { seconds: 3.8, page },
  }),
  defineCriterion({
    id: "task_delegation",
    title: "Task delegation: wait behind a long job, p99",
    method:
      "Four servers get long jobs: a slow load, a silent peer, a silent probe and a slow commit. The value is the worst p99 of how long other messages have waited in their mailboxes. Each server must deliver results, none may fail once the faults are over, and no task may leak.",
    phase: 2,
    kind: "simulated",
    unit: "ms",
    target: { comparison: "<", value: 10 },
    flags: ["async_lifecycle", "concurrent_requests", "pool_checkout", "parallel_health_checks"],
    experiment: longJobs,
    defects: ["comms_requests_not_sent"],
    sample: ({ waitP99Ms, leakedTasks, results, failures }) =>
      leakedTasks === 0 && results !== null && failures === 0 ? waitP99Ms : null,
    combine: "max",
    details: [
      { reading: "results", title: "Jobs with a result", unit: "jobs", combine: "sum" },
      { reading: "failures", title: "Failed after the faults", unit: "jobs", combine: "sum" },
      { reading: "mailbox", title: "Deepest mailbox", unit: "messages", combine: "max" },
      { reading: "leakedTasks", title: "Leaked tasks", unit: "tasks", combine: "sum" },
    ],
    shownAt: { seconds: 3, page },
  }),
  defineCriterion({
    id: "comms_supervised",
    title: "Comms supervised: its helpers are killed",
    method:
      "Helpers are killed during a storm of asynchronous requests. Orphaned helpers, crashes that no caller was told of, and requests that fail although their helper was not killed are counted. Some requests must succeed.",
    phase: 3,
    kind: "simulated",
    unit: "failures",
    target: { comparison: "=", value: 0 },
    flags: ["supervised_async_requests"],
    experiment: requestStorm,
    defects: ["comms_requests_not_sent"],
    sample: ({ orphans, unreported, failed, succeeded }) =>
      unreported === null || succeeded === 0 ? null : Number(orphans) + unreported + Number(failed),
    combine: "sum",
    details: [
      { reading: "succeeded", title: "Requests that succeeded", unit: "requests", combine: "sum" },
      { reading: "kills", title: "Helpers killed", unit: "helpers", combine: "sum" },
      { reading: "orphans", title: "Orphans at once", unit: "orphans", combine: "max" },
    ],
    shownAt: { seconds: 2, page: "supervision" },
  }),
  defineCriterion({
    id: "call_reduction",
    title: "Blocking calls removed",
    method:
      "The blocking calls of all processes are counted in the kernel, by caller and callee and per finished task, against stage 1 on the same seed. The value is the smaller of two reductions: of all calls, and without those of the busiest caller. No work may be lost.",
    phase: "global",
    kind: "simulated",
    unit: "%",
    target: { comparison: ">=", value: 50 },
    // No single cure decides it.
    flags: [],
    experiment: callCount,
    baselineStage: 1,
    defects: ["hot_calls_ignore_flags"],
    sample(readings, baseline) {
      const [busiest = ""] = Object.keys(baseline)
        .filter((name) => name.startsWith(FROM))
        .sort((a, b) => perTask(baseline, b) - perTask(baseline, a));
      const all = (one: Readings): number => perTask(one, "callsPerTask");
      const others = (one: Readings): number => all(one) - perTask(one, busiest);
      return smallest(
        [all, others].map((count) => reduction(count(readings), count(baseline))),
        readings,
      );
    },
    combine: "min",
    details: [
      { reading: "callsPerTask", title: "Blocking calls per task", unit: "calls" },
      ...SHOWN_EDGES.map(edgeDetail),
    ],
    shownAt: { seconds: 5, page },
  }),
];
