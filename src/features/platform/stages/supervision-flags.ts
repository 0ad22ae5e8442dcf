/** One flag for each place that spawned a process outside the supervision tree. The README has the table of sites. */

import type { Flag } from "./flag.ts";

const ORPHAN = ["no_orphan"];
const NOT_IN_TREE = ["permanent_children_run", "converges_children", ...ORPHAN];
const STUCK_PROPOSAL = ["converges_proposals", ...ORPHAN];

function site(id: string, title: string, phase: Flag["phase"], breaks: readonly string[], what: string): Flag {
  return { id, title, phase, what, breaks };
}

export const SUPERVISION_FLAGS: readonly Flag[] = [
  site("supervised_alert_loop", "Supervised alert loop", 1, NOT_IN_TREE, "The periodic evaluation of the alert rules restarts when it dies."),
  site("supervised_monitor_starter", "Monitors start with the tree", 1, NOT_IN_TREE, "The supervisor starts the monitors, instead of a bare helper after boot."),
  site("supervised_health_loop", "Supervised health loop", 1, NOT_IN_TREE, "The health monitor restarts when it dies."),
  site("supervised_dependency_loop", "Supervised dependency loop", 1, NOT_IN_TREE, "The service registry, which follows the services' dependencies, restarts when it dies."),
  site("supervised_model_selection", "Supervised heavy work", 1, ORPHAN, "A new agent scores its teammates' models under a supervised coordinator, and waits only until a time limit."),
  site("supervised_proposal_runner", "Supervised proposal runner", 1, STUCK_PROPOSAL, "The supervised variables server watches each proposal's deadline, instead of a bare runner."),
  site("supervised_leader_announcer", "Supervised leader announcements", 3, ORPHAN, "A supervised task announces new variables and lost agents for the leader."),
  site("supervised_proposal_carrier", "Supervised proposal submission", 3, ORPHAN, "A supervised task brings a proposal into the log."),
  site("supervised_evaluation_courier", "Supervised evaluation requests", 3, ORPHAN, "Each node's variables server asks its agents to vote, instead of a bare process for each request."),
  site("supervised_vote_carrier", "Supervised vote submission", 3, ORPHAN, "A supervised task brings a vote into the log."),
  site("supervised_enrolment_carrier", "Supervised enrolment", 3, ORPHAN, "Each node's variables server enters its agents in the electorate, instead of a bare process for each."),
  site("supervised_commit_carrier", "Supervised commit", 3, STUCK_PROPOSAL, "A supervised task commits an accepted proposal."),
  site("supervised_version_courier", "Supervised version delivery", 3, ["converges_versions", ...ORPHAN], "Each node's variables server gives new versions to its agents, instead of a bare process for each."),
  site("supervised_replica_barrier", "Supervised barrier wait", 3, [], "A restarting agent waits for all replica stores in a supervised task, whose crash it survives."),
  site("supervised_namespace_cleanup", "Supervised namespace clean-up", 3, ORPHAN, "A registry namespace is cleaned up by supervised tasks that report their results."),
  site("supervised_async_requests", "Supervised async requests", 3, ORPHAN, "The helper of an asynchronous request is a supervised task, so the caller gets an answer or a typed error."),
  site("no_assignment_placeholder", "No placeholder per assignment", 3, ORPHAN, "Starting an agent on a node no longer leaks a stand-in process."),
  site("no_registration_placeholder", "No placeholder at registration", 3, ORPHAN, "An agent's registration is a row of the roster, not a process that holds its name for 30 s."),
  site("no_stop_placeholder", "No placeholder at stop", 3, ORPHAN, "Stopping an agent no longer leaks a process that holds its name."),
];
