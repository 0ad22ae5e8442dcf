/** The criteria on supervision. */

import { crashedCarriers, SYMPTOMS } from "../experiments/crashed-carriers.ts";
import { PRIMITIVE_SYMPTOMS } from "../experiments/killed-primitives.ts";
import { monitorKills } from "../experiments/monitor-kills.ts";
import { processCensus } from "../experiments/process-census.ts";
import { type Criterion, defineCriterion } from "./criterion.ts";

const MONITOR_FLAGS = [
  "supervised_alert_loop",
  "supervised_monitor_starter",
  "supervised_health_loop",
  "supervised_dependency_loop",
];
const WORKER_FLAGS = ["supervised_model_selection", "supervised_proposal_runner"];
const PRIMITIVE_FLAGS = [
  "supervised_leader_announcer",
  "supervised_proposal_carrier",
  "supervised_evaluation_courier",
  "supervised_vote_carrier",
  "supervised_enrolment_carrier",
  "supervised_commit_carrier",
  "supervised_version_courier",
];
const PLACEHOLDER_FLAGS = ["no_assignment_placeholder", "no_registration_placeholder", "no_stop_placeholder"];

const TITLES = { ...SYMPTOMS, ...PRIMITIVE_SYMPTOMS };
const symptoms = Object.keys(TITLES) as readonly (keyof typeof TITLES)[];

export const SUPERVISION_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    id: "no_unsupervised_critical_processes",
    title: "Zero unsupervised critical processes",
    method:
      "The agents vote, one joins and one stops. Every 5 ms, monitors, heavy work and proposal runners without a supervisor are counted.",
    phase: 1,
    kind: "simulated",
    unit: "orphans",
    target: { comparison: "=", value: 0 },
    flags: [...MONITOR_FLAGS, ...WORKER_FLAGS],
    defects: ["monitors_start_unlinked"],
    experiment: processCensus,
    sample: ({ criticalOrphans }) => criticalOrphans,
    combine: "max",
    details: [{ reading: "orphans", title: "Orphans of any kind", unit: "orphans" }],
    shownAt: { seconds: 1.9, page: "services" },
  }),
  defineCriterion({
    id: "monitors_restart",
    title: "Monitoring and coordination restart by themselves",
    method:
      "The monitors' starter crashes on n1, and six monitoring and coordination servers of n2 are killed. Each must be back within 250 ms and run on every node.",
    phase: 1,
    kind: "simulated",
    unit: "% restarted",
    target: { comparison: "=", value: 100 },
    flags: MONITOR_FLAGS,
    defects: ["monitors_start_unlinked"],
    experiment: monitorKills,
    sample: ({ restartedPercent }) => restartedPercent,
    combine: "min",
    details: [
      { reading: "slowestMs", title: "Slowest restart, polled every 10 ms", unit: "ms", combine: "max" },
      {
        reading: "healthLoops",
        title: "Nodes that still make health checks, of 3",
        unit: "nodes",
        combine: "min",
      },
    ],
    shownAt: { seconds: 5, page: "services" },
  }),
  defineCriterion({
    id: "primitives_supervised",
    title: "Coordination primitives run on supervised tasks",
    method:
      "The first helper of each kind crashes on each node, and operations that do not complete within 2 s are counted. If there are none, the servers of the lock, barrier and counter are killed while the agents use them: rounds, publishing and training must resume, and no invariant break.",
    phase: 3,
    kind: "simulated",
    unit: "failed operations",
    target: { comparison: "=", value: 0 },
    flags: [...PRIMITIVE_FLAGS, ...WORKER_FLAGS, "supervised_replica_barrier"],
    defects: ["helpers_never_restarted", "round_skips_barrier"],
    experiment: crashedCarriers,
    sample(readings) {
      const failures = symptoms.reduce((sum, symptom) => sum + Number(readings[symptom]), 0);
      return failures === 0 && readings.helperRestarts === 0 ? null : failures;
    },
    combine: "sum",
    details: [
      { reading: "helperRestarts", title: "Helpers restarted", unit: "restarts" },
      ...symptoms.map((reading) => ({ reading, title: TITLES[reading], unit: "failures" })),
    ],
    shownAt: { seconds: 3.4, page: "overview" },
  }),
  defineCriterion({
    id: "supervision_coverage",
    title: "Processes under supervision",
    method:
      "The lowest share of processes, counted every 5 ms, that have a supervisor or are linked to their spawner.",
    phase: "global",
    kind: "simulated",
    unit: "%",
    target: { comparison: "=", value: 100 },
    flags: [...MONITOR_FLAGS, ...WORKER_FLAGS, ...PRIMITIVE_FLAGS, ...PLACEHOLDER_FLAGS],
    defects: ["helpers_skip_supervisor"],
    experiment: processCensus,
    sample: ({ coverage }) => coverage,
    combine: "min",
    details: [
      { reading: "orphans", title: "Orphans seen", unit: "orphans" },
      { reading: "orphansAtEnd", title: "Orphans left at the end", unit: "orphans" },
      { reading: "processes", title: "Processes at the end", unit: "processes" },
    ],
    shownAt: { seconds: 3.5, page: "services" },
  }),
];
