/** The criteria on distributed operation, telemetry and alerts. */

import { nodeLoss, partition } from "../experiments/node-faults.ts";
import { faultSeries, hungService } from "../experiments/service-faults.ts";
import { REGISTRY_OUTAGE, serviceOutages } from "../experiments/service-outages.ts";
import { silentParticipants, workflow } from "../experiments/workflow.ts";
import { type Criterion, defineCriterion, type Readings } from "./criterion.ts";

const PHASE_4 = { phase: 4, kind: "simulated" } as const;
const GLOBAL = { phase: "global", kind: "simulated" } as const;

/** The initial settings reach under half of this in the time of an outage, so it takes both training and search. */
const LEARNT_PERCENT = 75;

function shareKept(readings: Readings): number | null {
  const { taskPercent, accuracy, undisturbedAccuracy, decisions, stallAlertMs, catchUpS } = readings;
  const isSearching = Number(undisturbedAccuracy) >= LEARNT_PERCENT && decisions !== 0;
  if (!isSearching || stallAlertMs === null || catchUpS === null) return null;
  const taskRate = Math.min(Number(taskPercent), Number(readings["undecidedTaskPercent"]));
  return Math.min(taskRate, (100 * Number(accuracy)) / Number(undisturbedAccuracy));
}

export const OPERATIONS_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    ...PHASE_4,
    id: "distributed_supervision",
    title: "Distributed supervision: a node with 1 agent crashes",
    method:
      "A node is down for 6.5 s. Agents that do not train before and after its return are counted, and so are any that ever run twice.",
    unit: "agents lost or duplicated",
    target: { comparison: "=", value: 0 },
    flags: ["distributed_supervision"],
    defects: ["placement_never_fails_over"],
    experiment: nodeLoss,
    sample: ({ missing, duplicates }) => Number(missing) + Number(duplicates),
    combine: "sum",
    details: [
      { reading: "takeoverMs", title: "Time until a survivor trains them", unit: "ms" },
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
    noValue: "no correct detection",
    target: { comparison: "<", value: 2_500 },
    flags: ["coordination_health"],
    defects: ["coordination_monitor_restarts_clock"],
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
      "Two proposals are put to the vote. Each vote, decision, version and update that took place must be in the event store, with parents that lead back to its proposal's opening.",
    unit: "steps missing from the trace",
    target: { comparison: "=", value: 0 },
    flags: ["coordination_tracing"],
    defects: ["agents_drop_proposal_events"],
    experiment: workflow,
    sample: ({ steps, untraced }) => (steps === 0 ? null : untraced),
    combine: "sum",
    details: [
      { reading: "steps", title: "Steps that took place", unit: "steps", combine: "sum" },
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
    defects: ["placement_keeps_fenced_copies", "placement_never_fails_over"],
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
      "The longest time from a user's proposal, an agent's vote or a decision until the metrics count it, polled every millisecond. A wrong total fails it.",
    unit: "ms of lag",
    noValue: "no correct count",
    target: { comparison: "<", value: 1_000 },
    flags: ["workflow_metrics"],
    defects: ["telemetry_overwrites_series"],
    details: [{ reading: "miscounted", title: "Counted too often or never", unit: "steps", combine: "sum" }],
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
    noValue: "no correct alert",
    target: { comparison: "<", value: 3_000 },
    flags: ["alerting", "supervised_alert_loop"],
    defects: ["health_ignores_timeout", "alerts_call_again"],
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
    title: "System health before and after a hang",
    method:
      "The rolled-up health at rest, before and after a health monitor is killed and a service hangs. It must be lower during the hang. Then every server of a node hangs, and each must be shown as unhealthy.",
    unit: "%",
    target: { comparison: "=", value: 100 },
    noValue: "a hang went unnoticed",
    flags: ["supervised_health_loop"],
    defects: ["health_ignores_timeout", "health_skips_other_servers"],
    experiment: hungService,
    sample: ({ healthBefore, healthDuring, healthAfter, unnoticed }) =>
      Number(healthDuring) < 100 && unnoticed === 0
        ? Math.min(Number(healthBefore), Number(healthAfter))
        : null,
    combine: "min",
    details: [
      { reading: "healthDuring", title: "Health during the hang", unit: "%" },
      { reading: "unnoticed", title: "Hung servers shown as healthy", unit: "servers", combine: "sum" },
    ],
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
    defects: ["monitors_start_unlinked"],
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
      "Every server is suspended on all nodes for 20 s, in three groups, while the agents search. The value is the worst task rate of any group, or the worst accuracy while Raft is up, against the undisturbed run. Proposals must still be decided while Raft is up. With Raft, the variables servers and the tuning servers that pool the evidence down, tasks go on, but nothing is decided and accuracy stays far below the undisturbed run's. The value leaves that loss out: there an alert must fire, and accuracy must catch up within 40 s of their return.",
    unit: "% kept while Raft is up",
    target: { comparison: ">=", value: 80 },
    flags: [],
    defects: ["learning_rate_vanishes", "search_needs_registry"],
    experiment: serviceOutages,
    sample: shareKept,
    combine: "min",
    details: [
      { reading: "servers", title: "Servers taken down on each node", unit: "servers" },
      { reading: "undisturbedAccuracy", title: "Undisturbed: accuracy", unit: "%" },
      { reading: "undisturbedDecisions", title: "Undisturbed: decisions", unit: "" },
      { reading: "taskPercent", title: "Worst outage with Raft up: task rate", unit: "%", combine: "min" },
      { reading: "accuracy", title: "Worst outage with Raft up: accuracy", unit: "%" },
      { reading: "decisions", title: "Worst outage with Raft up: decisions", unit: "" },
      { reading: "undecidedTaskPercent", title: "Raft down: task rate", unit: "%", combine: "min" },
      { reading: "undecidedAccuracy", title: "Raft down: accuracy, which the value leaves out", unit: "%" },
      { reading: "undecidedDecisions", title: "Raft down: decisions", unit: "" },
      {
        reading: "catchUpS",
        title: "Time from Raft's return to 90% of the undisturbed accuracy",
        unit: "s",
        combine: "max",
      },
      { reading: "stallAlertMs", title: "Time to the alert on the stalled search", unit: "ms" },
    ],
    shownAt: { seconds: 12, page: "overview", setup: REGISTRY_OUTAGE },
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
    defects: ["agents_drop_proposal_events"],
    experiment: workflow,
    sample: ({ tracedPercent }) => tracedPercent,
    combine: "min",
    details: [{ reading: "states", title: "Facts checked", unit: "facts", combine: "sum" }],
    shownAt: { seconds: 4, page: "events" },
  }),
];
