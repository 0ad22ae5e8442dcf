/** The criteria on distributed operation, telemetry and alerts. */

import { nodeLoss, partition } from "../experiments/node-faults.ts";
import { faultSeries, hungService, serviceOutages } from "../experiments/service-faults.ts";
import { silentParticipants, workflow } from "../experiments/workflow.ts";
import { type Criterion, defineCriterion } from "./criterion.ts";

const PHASE_4 = { phase: 4, kind: "simulated" } as const;
const GLOBAL = { phase: "global", kind: "simulated" } as const;

export const OPERATIONS_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    ...PHASE_4,
    id: "distributed_supervision",
    title: "Distributed supervision",
    method:
      "A node is down for 6.5 s. Agents that run nowhere before or after its return are counted, and so are any that ever run twice.",
    unit: "agents lost or duplicated",
    target: { comparison: "=", value: 0 },
    flags: ["distributed_supervision"],
    experiment: nodeLoss,
    sample: ({ missing, duplicates }) => Number(missing) + Number(duplicates),
    combine: "sum",
    details: [
      { reading: "takeoverMs", title: "Time until a survivor runs them", unit: "ms" },
      { reading: "duplicates", title: "Agents that ran twice", unit: "agents", combine: "sum" },
    ],
    shownAt: { seconds: 7.5, page: "overview" },
  }),
  defineCriterion({
    ...PHASE_4,
    id: "coordination_health",
    title: "Coordination health monitoring",
    method:
      "Three votes run with one node four times slower, then two participants hang. The value is the time until both are suspected; a false alarm fails it.",
    unit: "ms to detect",
    target: { comparison: "<", value: 2_500 },
    flags: ["coordination_health"],
    experiment: silentParticipants,
    sample: ({ detectionMs, falseAlarms }) => (falseAlarms === 0 ? detectionMs : null),
    combine: "max",
    details: [
      { reading: "falseAlarms", title: "False alarms", unit: "alarms", combine: "sum" },
      { reading: "healthyVotes", title: "Votes of healthy participants", unit: "votes", combine: "sum" },
    ],
    shownAt: { seconds: 7.5, page: "services" },
  }),
  defineCriterion({
    ...PHASE_4,
    id: "coordination_telemetry",
    title: "One trace from proposal to update",
    method:
      "Two proposals are put to the vote. Stored votes, decisions, versions and updates whose parent is not a proposal's opening event are counted.",
    unit: "events without a parent",
    target: { comparison: "=", value: 0 },
    flags: ["coordination_tracing"],
    experiment: workflow,
    sample: ({ traceEvents, withoutParent }) => (traceEvents === 0 ? null : withoutParent),
    combine: "sum",
    details: [
      { reading: "traceEvents", title: "Events in the traces", unit: "events", combine: "sum" },
      { reading: "overheadPercent", title: "Their share of all messages and timers", unit: "%" },
    ],
    shownAt: { seconds: 4, page: "events" },
  }),
  defineCriterion({
    ...PHASE_4,
    id: "survives_partitions",
    title: "Survives partitions",
    method:
      "Five nodes split 3/2 for 7.5 s. The majority must run every agent and decide a proposal, the minority commit nothing, no invariant break, and the cluster heal within 4 s.",
    unit: "failures",
    target: { comparison: "=", value: 0 },
    flags: ["distributed_supervision"],
    experiment: partition,
    sample: ({ healMs, ...failures }) =>
      Object.values(failures).reduce<number>((sum, count) => sum + Number(count), Number(healMs === null)),
    combine: "sum",
    details: [
      { reading: "agentsMissing", title: "Agents not running in the majority", unit: "agents" },
      {
        reading: "minorityCommits",
        title: "Entries committed in the minority",
        unit: "entries",
        combine: "sum",
      },
      {
        reading: "violations",
        title: "Invariants broken, conflicting commits included",
        unit: "invariants",
        combine: "sum",
      },
      { reading: "healMs", title: "Time to heal", unit: "ms" },
    ],
    shownAt: { seconds: 8.9, page: "overview" },
  }),
  defineCriterion({
    ...PHASE_4,
    id: "realtime_workflow_metrics",
    title: "Real-time workflow metrics",
    method:
      "The longest time from a counted vote until it is in the metrics, which are read at each whole second as the charts read them.",
    unit: "ms of lag",
    target: { comparison: "<", value: 1_000 },
    flags: ["workflow_metrics"],
    experiment: workflow,
    sample: ({ lagMs }) => lagMs,
    combine: "max",
    shownAt: { seconds: 4, page: "telemetry" },
  }),
  defineCriterion({
    ...PHASE_4,
    id: "automated_alerts",
    title: "Automated alerts",
    method:
      "An alert server is killed, and then a service on its node hangs for 4 s. The value is the time to the alert, which must fire once and resolve by itself.",
    unit: "ms to alert",
    target: { comparison: "<", value: 3_000 },
    flags: ["alerting", "supervised_alert_loop"],
    experiment: hungService,
    sample: ({ alertMs, duplicates, resolveMs }) => (duplicates === 0 && resolveMs !== null ? alertMs : null),
    combine: "max",
    details: [
      { reading: "duplicates", title: "Duplicate alerts", unit: "alerts", combine: "sum" },
      { reading: "resolveMs", title: "Time to resolve", unit: "ms" },
    ],
    shownAt: { seconds: 6.5, page: "alerts" },
  }),
  defineCriterion({
    ...PHASE_4,
    id: "system_health",
    title: "System health is correct",
    method:
      "The rolled-up health at rest, before and after a health monitor is killed and a service hangs. It must be lower during the hang.",
    unit: "%",
    target: { comparison: "=", value: 100 },
    flags: ["supervised_health_loop"],
    experiment: hungService,
    sample: ({ healthBefore, healthDuring, healthAfter }) =>
      Number(healthDuring) < 100 ? Math.min(Number(healthBefore), Number(healthAfter)) : null,
    combine: "min",
    details: [{ reading: "healthDuring", title: "Health during the hang", unit: "%" }],
    shownAt: { seconds: 10, page: "services" },
  }),
  defineCriterion({
    ...GLOBAL,
    id: "automatic_recovery",
    title: "Automatic recovery",
    method:
      "A node, an agent, Raft and three monitors fail in turn. The share of faults after which health is 100% and every agent runs within 4 s.",
    unit: "% of faults",
    target: { comparison: "=", value: 100 },
    flags: ["supervised_health_loop", "supervised_dependency_loop", "supervised_alert_loop"],
    experiment: faultSeries,
    sample: ({ recoveredPercent }) => recoveredPercent,
    combine: "min",
    details: [{ reading: "faults", title: "Faults injected", unit: "faults", combine: "sum" }],
    shownAt: { seconds: 25, page: "services" },
  }),
  defineCriterion({
    ...GLOBAL,
    id: "graceful_degradation",
    title: "Graceful degradation",
    method:
      "Eleven services are suspended in turn on all nodes, for 1 s each. The value is the training rate in the worst second, against the second before the first.",
    unit: "% of the training rate",
    target: { comparison: ">=", value: 75 },
    flags: [],
    experiment: serviceOutages,
    sample: ({ worstPercent }) => worstPercent,
    combine: "min",
    details: [
      { reading: "meanPercent", title: "Mean over the outages", unit: "%" },
      { reading: "tasksPerSecond", title: "Tasks a second before them", unit: "tasks" },
    ],
    shownAt: { seconds: 6, page: "overview" },
  }),
  defineCriterion({
    ...GLOBAL,
    id: "observability",
    title: "Observability",
    method:
      "The share of facts on the dashboard (proposals, votes, versions, updates, agents' starts and accuracy) that lead to a stored event.",
    unit: "% traceable",
    target: { comparison: "=", value: 100 },
    flags: ["coordination_tracing"],
    experiment: workflow,
    sample: ({ tracedPercent }) => tracedPercent,
    combine: "min",
    details: [{ reading: "states", title: "Facts checked", unit: "facts", combine: "sum" }],
    shownAt: { seconds: 4, page: "events" },
  }),
];
