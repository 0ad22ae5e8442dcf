/** The experiments on blocking calls and Comms. */

import type { Node, Process, Term } from "#beam/kernel/index.ts";
import { quantiles, sum } from "#beam/numeric/index.ts";
import { sameTerm, serverModuleOf, serverStateOf } from "#beam/otp/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readTree } from "#beam/world/read-tree.ts";
import { readEvents } from "#foundation/event-store/index.ts";
import type { WatchedAgent } from "#foundation/health/index.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import { COMMS, COMMS_HELPER, type HubState } from "#mabeam/comms/index.ts";
import { readBacklog, readCalls, type TeamState } from "#mabeam/platform/index.ts";
import { agentsUp, readVariables, type VariablesState, variablesOf } from "#mabeam/variables/index.ts";
import type { Experiment, ObservedRun } from "../criteria/criterion.ts";
import { NO_ANSWER, watchCalls } from "./call-edges.ts";
import {
  callsBetween,
  hasResult,
  type Pause,
  planOf,
  type ReadCheck,
  type ReadFigure,
  timeResults,
  watchReads,
} from "./call-results.ts";
import { named } from "./observe.ts";

const parameters = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 250 };
/** Begins the name of a reading that counts all calls of one caller. */
export const FROM = "from ";

export const CAST_EDGES = [
  "agent > comms",
  "agent > event_store",
  "agent > telemetry",
  "agent > gossip_barrier",
];

/** These have a reading even where they have no calls. */
export const SHOWN_EDGES = [
  `${FROM}health_monitor`,
  ...CAST_EDGES,
  "agent > agent_manager",
  "agent > variables",
  "agent_manager > event_store",
  "comms > comms_helper",
  "comms_helper > agent",
  "comms_helper > rate_limits",
  "comms_helper > data_pool",
  `comms_helper > ${NO_ANSWER}`,
];

const NODES = ["n1", "n2", "n3"];
const SAMPLES_PER_SECOND = 50;

function sample({ runTo }: ObservedRun, [from, to]: readonly [number, number], look: () => void): void {
  for (let i = from * SAMPLES_PER_SECOND; i <= to * SAMPLES_PER_SECOND; i++) {
    runTo(i / SAMPLES_PER_SECOND);
    look();
  }
}

/** Readings `CALLER > CALLEE` and `from CALLER` are blocking calls per finished task. */
export const callCount: Experiment = {
  id: "call_count",
  setup: {
    parameters: { ...parameters, nodes: 2, agentsPerNode: 2, taskEveryMs: 750, gossipBarrier: "on" },
    plan: "",
  },
  measure(context) {
    const observed = context.open();
    observed.runTo(1);
    const calls = watchCalls(observed);
    observed.runTo(5);
    const finished = named(observed, "agent.task_finished");
    const tasks = finished.filter(({ atUs }) => atUs > 1_000_000).length;
    if (tasks === 0) return { lost: null };
    const perTask: Record<string, number> = Object.fromEntries(SHOWN_EDGES.map((edge) => [edge, 0]));
    for (const { caller, callee } of calls)
      for (const name of [`${FROM}${caller}`, `${caller} > ${callee}`])
        perTask[name] = (perTask[name] ?? 0) + 1 / tasks;
    const casts = ["cast_notify", "cast_events", "barrier_counter"].map((call) =>
      timeResults(observed, callsBetween(observed, call, [1, 4.5])),
    );
    const [checkpointMs = null, eventMs = null, releaseMs = null] = casts.map(({ worstMs }) => worstMs);
    const { freshTasks, echoedTasks } = readCalls(observed.run.world.nodes).data;
    const uncounted = Math.max(0, finished.length - freshTasks - echoedTasks);
    const isIdle = casts.some(({ operations }) => operations === 0);
    return {
      ...perTask,
      callsPerTask: calls.length / tasks,
      checkpointMs,
      eventMs,
      releaseMs,
      lost: isIdle ? null : sum(casts.map(({ failures }) => Number(failures))) + uncounted,
    };
  },
};

const pauseOf = (server: string): Pause => ({ server, nodes: NODES, at: 2.5, lasts: 1.4 });
const replicatedOn = (node: Node): unknown => readVariables([node]);

function valuesIn(view: VariablesState): Term {
  return [
    variablesOf(view).map(({ version, value }) => [version, value]),
    agentsUp(view).map(({ agent }) => agent),
  ];
}

const READS: readonly ReadCheck[] = [
  {
    call: "roster_read_table",
    // The agent manager pauses alone, because it is also the reader of the event store.
    pause: { server: "agent_manager", nodes: ["n2", "n3"], at: 1.5, lasts: 0.8 },
    truthOn: replicatedOn,
    agrees: ({ argument, answer }, { roster = [] }: Partial<TeamState>) =>
      roster.some(({ agent, desired }) => agent === argument && desired === answer),
  },
  {
    call: "directory_read_table",
    pause: pauseOf("agent_directory"),
    truthOn: (node) =>
      String(node.processes().flatMap((one) => (serverModuleOf(one) === LEARNER ? one.pid : []))),
    agrees: ({ answer }, pids) =>
      String((answer as readonly WatchedAgent[] | undefined)?.map(({ pid }) => pid)) === pids,
  },
  {
    call: "variables_read_table",
    pause: pauseOf("variables"),
    truthOn: replicatedOn,
    agrees: ({ answer }, view: VariablesState) =>
      answer !== undefined && sameTerm(valuesIn(answer as VariablesState), valuesIn(view)),
  },
  {
    call: "events_read_table",
    pause: pauseOf("event_store"),
    // The query asks whether the store lacks a snapshot of the variables.
    truthOn: (node) => readEvents(node, { type: "variables.snapshot", limit: 1 }).events.length === 0,
  },
  // The agents stay far below the rate limit.
  { call: "limiter_table", pause: pauseOf("rate_limits"), truthOn: () => true },
];

/** The roster and a variable change, so that a table which is not kept up to date gives wrong answers. */
const WRITES = ["at 1.6 s: suspend agent_03 for 1.5 s", "at 2.1 s: propose learning_rate = 0.03"];

export const stalledWriters: Experiment = {
  id: "stalled_writers",
  setup: { parameters, plan: [...WRITES, planOf(READS.map(({ pause }) => pause))].join("\n") },
  measure(context) {
    const observed = context.open();
    const judge = watchReads(observed, READS);
    observed.runTo(4.5);
    const reads = READS.map((check) => judge(check, [1, 4.5]));
    const all = (figure: ReadFigure): number[] => reads.map((one) => one[figure] ?? 0);
    return {
      promptPercent: all("operations").includes(0) ? null : Math.min(...all("promptPercent")),
      worstMs: Math.max(...all("worstMs")),
      oldestMs: Math.max(...all("oldestMs")),
      operations: sum(all("operations")),
      failures: sum(all("failures")),
      wrong: sum(all("wrong")),
    };
  },
};

function helpersOn(node: Node): readonly Process[] {
  return node.processes().filter((process) => serverModuleOf(process) === COMMS_HELPER);
}

function hubOn(node: Node): HubState | undefined {
  const hub = node.processes().find(({ name }) => name === COMMS);
  return hub && (serverStateOf(hub)?.state as HubState | undefined);
}

/** Helpers that the hub neither uses nor keeps. */
function leakedOn(node: Node): number {
  const hub = hubOn(node);
  return Math.max(0, helpersOn(node).length - (hub === undefined ? 0 : hub.jobs.length + hub.idle.length));
}

const DELEGATORS = ["agent_manager", COMMS, "data_pool", "health_monitor"];
const DELEGATED = ["async_lifecycle", "concurrent_requests", "pool_checkout", "parallel_health_checks"];

export const longJobs: Experiment<"waitP99Ms" | "mailbox" | "leakedTasks" | "results" | "failures"> = {
  id: "long_jobs",
  setup: {
    parameters,
    plan: [
      "at 0.5 s: delay data loads by 900 ms for 3 s",
      "at 1.5 s: suspend n1:agent_01 for 2 s",
      "at 1.5 s: suspend n1:consensus for 1.8 s",
      "at 1.6 s: suspend agent_03",
    ].join("\n"),
  },
  measure(context) {
    const observed = context.open();
    const { nodes } = observed.run.world;
    const waitsMs = DELEGATORS.map((): number[] => []);
    let mailbox = 0;
    sample(observed, [1, 4], () => {
      for (const [i, server] of DELEGATORS.entries()) {
        const backlog = readBacklog(nodes, server);
        waitsMs[i]?.push(backlog.stalenessMs);
        mailbox = Math.max(mailbox, backlog.mailbox);
      }
    });
    observed.runTo(5);
    const results = DELEGATED.map((call) => callsBetween(observed, call, [1, 4.5]).filter(hasResult).length);
    const afterFaults = DELEGATED.flatMap((call) => callsBetween(observed, call, [3.6, 4.5]));
    return {
      results: results.includes(0) ? null : sum(results),
      failures: afterFaults.filter((call) => !hasResult(call)).length,
      waitP99Ms: Math.max(...waitsMs.flatMap((waits) => [...quantiles(waits, [0.99])])),
      mailbox,
      leakedTasks: sum(nodes.map(leakedOn)),
    };
  },
};

const KILL_EVERY_SAMPLES = 10;

export const requestStorm: Experiment<"orphans" | "unreported" | "failed" | "kills" | "succeeded"> = {
  id: "request_storm",
  setup: { parameters: { ...parameters, taskEveryMs: 100 }, plan: "at 0.5 s: delay data loads by 400 ms" },
  measure(context) {
    const observed = context.open();
    const { world } = observed.run;
    let [orphans, kills, samples] = [0, 0, 0];
    sample(observed, [1, 2.5], () => {
      if (samples++ % KILL_EVERY_SAMPLES !== 0) return;
      const unowned = world.nodes.flatMap((node) => helpersOn(node).filter(readTree(node).isOrphan));
      orphans = Math.max(orphans, unowned.length);
      // This finds a helper that waits for the data service.
      const victim = world.nodes.flatMap(helpersOn).find((one) => one.frame?.waiting?.match !== undefined);
      if (victim === undefined) return;
      const given = giveInput(world, { kind: "kill_process", target: victim.pid.toString(), reason: "kill" });
      kills += Number(given.ok);
    });
    observed.runTo(2.8);
    const { requests } = readCalls(world.nodes);
    const count = (wanted: string): number =>
      sum(requests.map((one) => (one.outcome === wanted ? one.count : 0)));
    const [crashed, succeeded] = [count("helper_crashed"), count("ok")];
    return {
      orphans,
      unreported: kills === 0 ? null : Math.max(0, kills - crashed),
      // Only a request whose helper was killed may fail.
      failed: sum(requests.map((one) => one.count)) - succeeded - Math.min(kills, crashed),
      kills,
      succeeded,
    };
  },
};
