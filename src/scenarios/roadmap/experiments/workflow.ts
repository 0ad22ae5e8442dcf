/** Proposals as an operator sees them: in the event store, in the metrics, and in the coordination monitor. */

import { readObservations } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { readMetrics } from "#foundation/telemetry/index.ts";
import {
  CAST_VOTES,
  type CastVote,
  type NodeEvent,
  readAgents,
  readProposals,
  readStoredEvents,
} from "#mabeam/platform/index.ts";
import type { Experiment, ObservedRun, Readings } from "../criteria/criterion.ts";
import { fieldOf, named, THREE_AGENTS } from "./observe.ts";

const OPENED = "variables.proposal_opened";
const END_S = 4;

const PROPOSALS = [
  { atMs: 1_500, change: "learning_rate = 0.03" },
  { atMs: 2_700, change: "batch_size = 128" },
];

type WorkflowReading =
  "steps" | "untraced" | "overheadPercent" | "lagMs" | "miscounted" | "states" | "tracedPercent";

export const workflow: Experiment<WorkflowReading> = {
  id: "workflow",
  setup: {
    parameters: THREE_AGENTS,
    plan: PROPOSALS.map(({ atMs, change }) => `at ${atMs} ms: propose ${change}`).join("\n"),
  },
  measure(context) {
    const observed = context.open();
    const metrics = watchMetrics(observed);
    const steps = tracedSteps(observed);
    const traced = tracedStates(observed);
    return {
      ...metrics,
      steps: steps.length,
      untraced: steps.filter((isTraced) => !isTraced).length,
      overheadPercent: (100 * steps.length) / observed.run.world.events,
      states: traced.length,
      tracedPercent: (100 * traced.filter(Boolean).length) / traced.length,
    };
  },
};

const COUNTERS = ["proposals.opened", "proposals.votes", "proposals.decided"];

/** Runs to the end. The steps are timed where they begin, on any node, and not where the metrics are fed. */
function watchMetrics({ run: { world }, runTo }: ObservedRun): Readings<"lagMs" | "miscounted"> {
  const shownMs = COUNTERS.map((): number[] => []);
  for (let ms = PROPOSALS[0]?.atMs ?? 0, seen = 0; ms <= END_S * 1_000; ms++) {
    runTo(ms / 1_000);
    if (world.events === seen) continue;
    seen = world.events;
    const series = world.nodes.flatMap((node) => readMetrics(node));
    for (const [i, times] of shownMs.entries()) {
      const total = sumBy(series, ({ id, value }) => (id === COUNTERS[i] ? value : 0));
      while (times.length < total) times.push(ms);
    }
  }
  const proposals = readProposals(world.nodes);
  const votesMs = proposals.map(({ number, votes }) =>
    readObservations<CastVote>(world.nodes, CAST_VOTES, number)
      .filter(({ agent }) => votes.some((vote) => vote.agent === agent && vote.stage === "counted"))
      .map(({ atUs }) => atUs / 1_000),
  );
  // A decision begins with the vote that settles it.
  const beganMs = [
    PROPOSALS.map(({ atMs }) => atMs),
    votesMs.flat(),
    votesMs.map((times) => Math.max(...times)),
  ];
  const miscounted = sumBy([0, 1, 2], (i) =>
    Math.abs(Number(beganMs[i]?.length) - Number(shownMs[i]?.length)),
  );
  const lagsMs = beganMs.flatMap((times, i) =>
    times.toSorted((a, b) => a - b).map((ms, step) => Number(shownMs[i]?.[step]) - ms),
  );
  return { miscounted, lagMs: miscounted === 0 ? Math.max(...lagsMs) : null };
}

/** For each step that the log and the agents have taken, whether its stored event descends from the proposal's opening. */
function tracedSteps({ run: { world } }: ObservedRun): readonly boolean[] {
  const stored = readStoredEvents(world.nodes, { limit: Number.POSITIVE_INFINITY });
  const rootOf = (event: NodeEvent | undefined): NodeEvent | undefined =>
    event?.parent ? rootOf(stored.find(({ id }) => id === event.parent)) : event;
  const agents = readAgents(world.nodes).map(({ agent }) => agent);
  return readProposals(world.nodes).flatMap(({ id, number, state }) => {
    const isTraced = (type: string, source = "variables"): boolean => {
      const event = stored.find(
        (one) => one.correlation === id && one.type === type && one.source === source,
      );
      const root = rootOf(event);
      return root?.type === OPENED && fieldOf(root, "number") === number;
    };
    const voters = readObservations<CastVote>(world.nodes, CAST_VOTES, number).map(({ agent }) => agent);
    const updates = [
      isTraced("variables.version_created"),
      ...agents.map((one) => isTraced("agent.applied", one)),
    ];
    return [
      ...voters.map((voter) => isTraced("agent.voted", voter)),
      isTraced("variables.proposal_decided"),
      ...(state === "settled" ? updates : []),
    ];
  });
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
  measure(context) {
    const observed = context.open();
    observed.runTo(7.5);
    const alarms = named(observed, "coordination.participant_suspected");
    const right = alarms.filter(
      (alarm) => alarm.atUs > SILENT_FROM_US && SILENT.includes(String(alarm.data.agent)),
    );
    const isComplete = new Set(right.map((alarm) => alarm.data.agent)).size === SILENT.length;
    return {
      detectionMs: isComplete ? (Math.max(...right.map(({ atUs }) => atUs)) - SILENT_FROM_US) / 1_000 : null,
      falseAlarms: alarms.length - right.length,
      healthyVotes: named(observed, "variables.vote_cast").length,
    };
  },
};
