/** The flags of phase 4: what it takes to operate the platform on several nodes. */

import type { Flag } from "./flag.ts";

export const OPERATIONS_FLAGS: readonly Flag[] = [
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
