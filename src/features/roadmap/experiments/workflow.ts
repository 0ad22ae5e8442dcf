/** Proposals as an operator sees them: in the event store, in the metrics, and in the coordination monitor. */

import { readAgents, readProposals, readStoredEvents } from "../../../platform/cluster/index.ts";
import { readMetrics } from "../../../platform/foundation/telemetry/index.ts";
import type { Experiment, ObservedRun } from "../criteria/criterion.ts";
import { fieldOf, named, THREE_AGENTS } from "./observe.ts";

const OPENED = "variables.proposal_opened";
const END_S = 4;

type WorkflowReading =
  | "traceEvents"
  | "withoutParent"
  | "overheadPercent"
  | "lagMs"
  | "states"
  | "tracedPercent";

export const workflow: Experiment<WorkflowReading> = {
  id: "workflow",
  setup: {
    parameters: THREE_AGENTS,
    plan: "at 1.5 s: propose learning_rate = 0.03\nat 2.7 s: propose batch_size = 128",
  },
  measure(lab) {
    const observed = lab.open();
    const { world } = observed.run;
    const lagMs = metricsLagMs(observed);
    const stored = readStoredEvents(world.nodes, { limit: 1_000 });
    const steps = ["agent.voted", "variables.proposal_decided", "agent.applied"];
    const trace = stored.filter(
      (event) =>
        steps.includes(event.type) ||
        (event.type === "variables.version_created" && fieldOf(event, "version") !== 1),
    );
    const roots = new Set(stored.filter(({ type }) => type === OPENED).map(({ id }) => id));
    const traced = tracedStates(observed);
    return {
      traceEvents: trace.length,
      withoutParent: trace.filter(({ parent }) => !roots.has(parent ?? "")).length,
      overheadPercent: (100 * (trace.length + roots.size)) / world.events,
      lagMs,
      states: traced.length,
      tracedPercent: (100 * traced.filter(Boolean).length) / traced.length,
    };
  },
};

/** Runs to the end, reading the metrics at each whole second as the charts do. The longest time until one showed a vote. */
function metricsLagMs(observed: ObservedRun): number | null {
  const counts = Array.from({ length: END_S + 1 }, (_, second) => {
    observed.runTo(second);
    const series = observed.run.world.nodes.flatMap((node) => readMetrics(node));
    return series.filter(({ id }) => id === "proposals.votes").reduce((sum, { value }) => sum + value, 0);
  });
  const votes = named(observed, "variables.vote_cast");
  if (votes.length === 0 || (counts.at(-1) ?? 0) < votes.length) return null;
  return Math.max(
    ...votes.map(({ atUs }, i) => 1_000 * counts.findIndex((count) => count > i) - atUs / 1_000),
  );
}

/** For each fact that the Overview and Agents pages show, whether following its correlation id leads to its event. */
function tracedStates({ run: { world } }: ObservedRun): readonly boolean[] {
  const has = (query: { readonly correlation?: string }, type: string, source?: string): boolean =>
    readStoredEvents(world.nodes, { ...query, limit: 1_000 }).some(
      (event) => event.type === type && event.source === (source ?? event.source),
    );
  const agents = readAgents(world.nodes).map(({ agent }) => agent);
  const ofProposals = readProposals(world.nodes).flatMap(({ id: correlation, state, votes }) => [
    has({ correlation }, OPENED),
    has({ correlation }, "variables.proposal_decided"),
    ...votes
      .filter(({ decision }) => decision !== null)
      .map(({ agent }) => has({ correlation }, "agent.voted", agent)),
    ...(state === "settled"
      ? [
          has({ correlation }, "variables.version_created"),
          ...agents.map((agent) => has({ correlation }, "agent.applied", agent)),
        ]
      : []),
  ]);
  return [
    ...ofProposals,
    ...agents.flatMap((agent) => ["agent.started", "agent.evaluated"].map((type) => has({}, type, agent))),
  ];
}

const SILENT = ["agent_02", "agent_03"];
const SILENT_FROM_US = 5_000_000;

export const silentParticipants: Experiment<"detectionMs" | "falseAlarms" | "healthyVotes"> = {
  id: "silent_participants",
  setup: {
    parameters: THREE_AGENTS,
    plan: `at 1 s: slow n2 by 4 for 3.5 s
at 1.5 s: propose learning_rate = 0.03
at 2.5 s: propose momentum = 0.8
at 3.5 s: propose batch_size = 128
at 5 s: suspend n2:agent_02
at 5 s: suspend n3:agent_03
at 5 s: propose batch_size = 16`,
  },
  measure(lab) {
    const observed = lab.open();
    observed.runTo(7.5);
    const alarms = named(observed, "coordination.participant_suspected");
    const right = alarms.filter(
      (alarm) => alarm.atUs > SILENT_FROM_US && SILENT.includes(String(fieldOf(alarm, "agent"))),
    );
    const isComplete = new Set(right.map((alarm) => fieldOf(alarm, "agent"))).size === SILENT.length;
    return {
      detectionMs: isComplete ? (Math.max(...right.map(({ atUs }) => atUs)) - SILENT_FROM_US) / 1_000 : null,
      falseAlarms: alarms.length - right.length,
      healthyVotes: named(observed, "variables.vote_cast").length,
    };
  },
};
