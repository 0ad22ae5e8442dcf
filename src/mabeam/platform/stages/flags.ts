/** All flags of the roadmap, and which of them a stage switches on. */

import { CALL_FLAGS } from "./call-flags.ts";
import type { Flag } from "./flag.ts";
import { REGISTRY_FLAGS } from "./registry-flags.ts";

const ORPHAN = ["no_orphan"];
const NOT_IN_TREE = ["permanent_children_run", "converges_children", ...ORPHAN];
const STUCK_PROPOSAL = ["converges_proposals", ...ORPHAN];

/**
 * One flag for each place that spawned a process outside the supervision tree.
 *
 * The original system had 19 such places, and each is mapped to the nearest job of this platform. Raft itself spawns nothing
 * here, so the original's places in elections and commits are the steps of the agents' vote.
 */
const SUPERVISION_FLAGS: readonly Flag[] = [
  {
    id: "supervised_alert_loop",
    title: "Supervised alert loop",
    phase: 1,
    what: "The periodic evaluation of the alert rules restarts when it dies.",
    breaks: NOT_IN_TREE,
  },
  {
    id: "supervised_monitor_starter",
    title: "Monitors start with the tree",
    phase: 1,
    what: "The supervisor starts the monitors, instead of a bare helper after boot.",
    breaks: NOT_IN_TREE,
  },
  {
    id: "supervised_health_loop",
    title: "Supervised health loop",
    phase: 1,
    what: "The health monitor restarts when it dies.",
    breaks: NOT_IN_TREE,
  },
  {
    id: "supervised_dependency_loop",
    title: "Supervised dependency loop",
    phase: 1,
    what: "The service registry, which follows the services' dependencies, restarts when it dies.",
    breaks: NOT_IN_TREE,
  },
  {
    id: "supervised_model_selection",
    title: "Supervised heavy work",
    phase: 1,
    what: "A new agent scores its teammates' models under a supervised coordinator, and waits only until a time limit.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_proposal_runner",
    title: "Supervised proposal runner",
    phase: 1,
    what: "The supervised variables server watches each proposal's deadline, instead of a bare runner.",
    breaks: STUCK_PROPOSAL,
  },
  {
    id: "supervised_leader_announcer",
    title: "Supervised leader announcements",
    phase: 3,
    what: "A supervised task announces new variables and lost agents for the leader.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_proposal_carrier",
    title: "Supervised proposal submission",
    phase: 3,
    what: "A supervised task brings a proposal into the log.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_evaluation_courier",
    title: "Supervised evaluation requests",
    phase: 3,
    what: "Each node's variables server asks its agents to vote, instead of a bare process for each request.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_vote_carrier",
    title: "Supervised vote submission",
    phase: 3,
    what: "A supervised task brings a vote into the log.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_enrolment_carrier",
    title: "Supervised enrolment",
    phase: 3,
    what: "Each node's variables server enters its agents in the electorate, instead of a bare process for each.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_commit_carrier",
    title: "Supervised commit",
    phase: 3,
    what: "A supervised task commits an accepted proposal.",
    breaks: STUCK_PROPOSAL,
  },
  {
    id: "supervised_version_courier",
    title: "Supervised version delivery",
    phase: 3,
    what: "Each node's variables server gives new versions to its agents, instead of a bare process for each.",
    breaks: ["converges_versions", ...ORPHAN],
  },
  {
    id: "supervised_replica_barrier",
    title: "Supervised barrier wait",
    phase: 3,
    what: "A restarting agent waits for all replica stores in a supervised task, whose crash it survives.",
  },
  {
    id: "supervised_namespace_cleanup",
    title: "Supervised namespace clean-up",
    phase: 3,
    what: "A registry namespace is cleaned up by supervised tasks that report their results.",
    breaks: ORPHAN,
  },
  {
    id: "supervised_async_requests",
    title: "Supervised async requests",
    phase: 3,
    what: "The helper of an asynchronous request is a supervised task, so the caller gets an answer or a typed error.",
    breaks: ORPHAN,
  },
  {
    id: "no_assignment_placeholder",
    title: "No placeholder per assignment",
    phase: 3,
    what: "Starting an agent on a node no longer leaks a stand-in process.",
    breaks: ORPHAN,
  },
  {
    id: "no_registration_placeholder",
    title: "No placeholder at registration",
    phase: 3,
    what: "An agent's registration is a row of the roster, not a process that holds its name for 30 s.",
    breaks: ORPHAN,
  },
  {
    id: "no_stop_placeholder",
    title: "No placeholder at stop",
    phase: 3,
    what: "Stopping an agent no longer leaks a process that holds its name.",
    breaks: ORPHAN,
  },
];

/** The flags that change how the platform's test suites wait, measure and clean up. */
const TESTING_FLAGS: readonly Flag[] = [
  {
    id: "statistical_benchmarks",
    title: "Statistical benchmarks",
    phase: 2,
    what: "A benchmark warms up and takes 400 samples, instead of timing one call.",
  },
  {
    id: "event_driven_tests",
    title: "Event-driven tests",
    phase: 2,
    what: "A test waits for the message that it expects, instead of sleeping for a fixed time.",
  },
  {
    id: "leak_slopes",
    title: "Leak detection by slope",
    phase: 2,
    what: "A leak test compares the growth per cycle with an idle baseline, instead of checking a fixed limit once.",
  },
  {
    id: "supervised_test_processes",
    title: "Supervised test processes",
    phase: 3,
    what: "A test starts its processes under a supervisor that ends with the test.",
    breaks: ["no_orphan"],
  },
  {
    id: "isolated_tests",
    title: "Isolated tests",
    phase: 3,
    what: "Each test registers its processes in a namespace of its own.",
  },
];

/** The flags of phase 4: what it takes to operate the platform on several nodes. */
const OPERATIONS_FLAGS: readonly Flag[] = [
  {
    id: "distributed_supervision",
    title: "Distributed supervision",
    phase: 4,
    what: "The agents of a lost node restart on the surviving nodes.",
  },
  {
    id: "coordination_health",
    title: "Coordination health monitoring",
    phase: 4,
    what: "The leader's node watches each proposal, and suspects participants that stay silent.",
  },
  {
    id: "coordination_tracing",
    title: "Coordination tracing",
    phase: 4,
    what: "The events of a proposal carry its id and a parent, so they form one trace across nodes.",
  },
  {
    id: "workflow_metrics",
    title: "Workflow metrics",
    phase: 4,
    what: "Proposals, votes and decision times feed the telemetry metrics.",
  },
  {
    id: "alerting",
    title: "Automated alerts",
    phase: 4,
    what: "The alert rules fire on what the health monitor finds.",
  },
];

/** In order of phase. */
export const FLAGS: readonly Flag[] = [
  ...REGISTRY_FLAGS,
  ...CALL_FLAGS,
  ...SUPERVISION_FLAGS,
  ...TESTING_FLAGS,
  ...OPERATIONS_FLAGS,
].sort((a, b) => a.phase - b.phase);

/** The name of the parameter, and the key under which the stage travels with the flags. */
export const STAGE = "stage";

export function flagsAtStage(stage: number): Readonly<Record<string, boolean>> {
  return Object.fromEntries(FLAGS.map(({ id, phase }) => [id, phase <= stage]));
}
