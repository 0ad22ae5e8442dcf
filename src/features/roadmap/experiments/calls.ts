/** The experiments on blocking calls and Comms. */

import type { Node, Process } from "../../../engine/kernel/index.ts";
import { quantiles } from "../../../engine/numeric/index.ts";
import { serverModuleOf, serverStateOf } from "../../../engine/otp/index.ts";
import { giveInput } from "../../../engine/world/give-input.ts";
import { readTree } from "../../../engine/world/read-tree.ts";
import { readBacklog, readCalls, readEventTotals } from "../../../platform/cluster/index.ts";
import { COMMS, COMMS_HELPER, type HubState } from "../../../platform/mabeam/comms/index.ts";
import type { Experiment, ObservedRun } from "../criteria/criterion.ts";

const parameters = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, taskEveryMs: 250 };
const NODES = ["n1", "n2", "n3"];
const SAMPLES_PER_SECOND = 50;

function sample({ runTo }: ObservedRun, [from, to]: readonly [number, number], look: () => void): void {
  for (let i = from * SAMPLES_PER_SECOND; i <= to * SAMPLES_PER_SECOND; i++) {
    runTo(i / SAMPLES_PER_SECOND);
    look();
  }
}

/** The name of the server that a process has just called. */
function calleeOf(node: Node, process: Process): string | undefined {
  const target = process.monitored().at(-1);
  return node.processes().find(({ pid }) => pid === target)?.name;
}

/** Watches the kernel, not the platform's own metrics: a call is a named process that begins to wait inside a handler. */
function watchCalls({ run: { world } }: ObservedRun, onCall: (callee: string | undefined) => void): void {
  const last = new Map<Process, unknown>();
  world.observer = (node) => {
    const process = node.ran;
    const waiting = process?.frame?.waiting;
    if (process?.name === undefined || waiting === undefined) return;
    const wait = waiting.ref ?? waiting.match;
    if (wait === undefined || last.get(process) === wait) return;
    last.set(process, wait);
    onCall(waiting.ref && calleeOf(node, process));
  };
}

type Counted = "callsPerTask" | "toComms" | "toEventStore" | "toTelemetry" | "blockedP99Ms" | "lostEvents";

export const callCount: Experiment<Counted> = {
  id: "call_count",
  setup: { parameters: { ...parameters, taskEveryMs: 750 }, plan: "" },
  measure(lab) {
    const observed = lab.open();
    const { nodes } = observed.run.world;
    observed.runTo(1);
    const callees: (string | undefined)[] = [];
    watchCalls(observed, (callee) => callees.push(callee));
    observed.runTo(4.9);
    const { emitted } = readEventTotals(nodes);
    observed.runTo(5);
    const tasks = observed.events.filter((one) => one.name === "agent.task_finished" && one.atUs > 1_000_000);
    const perTask = (count: number) => (tasks.length === 0 ? null : count / tasks.length);
    const to = (server: string) => perTask(callees.filter((callee) => callee === server).length);
    const casts = readCalls(nodes).hotCalls.filter(({ cure }) => cure === "cast");
    return {
      callsPerTask: perTask(callees.length),
      toComms: to(COMMS),
      toEventStore: to("event_store"),
      toTelemetry: to("telemetry"),
      blockedP99Ms: Math.max(...casts.map(({ blocking }) => blocking.p99Ms ?? 0)),
      lostEvents: Math.max(0, emitted - readEventTotals(nodes).stored),
    };
  },
};

/** The agent manager pauses alone, because it is also the reader of the event store. */
const PAUSES = [
  ["agent_manager", 1.5],
  ...["agent_directory", "variables", "event_store", "rate_limits"].map((name) => [name, 2.5] as const),
] as const;

export const stalledWriters: Experiment<"readP99Ms" | "stalenessMs" | "reads"> = {
  id: "stalled_writers",
  setup: {
    parameters,
    plan: PAUSES.flatMap(([name, at]) =>
      NODES.map((node) => `at ${at} s: suspend ${node}:${name} for ${at < 2 ? 0.8 : 1.4} s`),
    ).join("\n"),
  },
  measure(lab) {
    const observed = lab.open();
    const { nodes } = observed.run.world;
    let stalenessMs = 0;
    sample(observed, [1.5, 4.5], () => {
      for (const [name] of PAUSES) stalenessMs = Math.max(stalenessMs, readBacklog(nodes, name).stalenessMs);
    });
    const reads = readCalls(nodes).hotCalls.filter(({ cure }) => cure === "read table");
    const counts = reads.map(({ blocking, cured }) => blocking.count + cured.count);
    const p99s = reads.flatMap(({ blocking, cured }) => [blocking.p99Ms ?? 0, cured.p99Ms ?? 0]);
    return {
      readP99Ms: counts.includes(0) ? null : Math.max(...p99s),
      stalenessMs,
      reads: counts.reduce((sum, count) => sum + count, 0),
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

export const longJobs: Experiment<"waitP99Ms" | "mailbox" | "leakedTasks"> = {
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
  measure(lab) {
    const observed = lab.open();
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
    observed.runTo(4.5);
    return {
      waitP99Ms: Math.max(...waitsMs.flatMap((waits) => [...quantiles(waits, [0.99])])),
      mailbox,
      leakedTasks: nodes.reduce((sum, node) => sum + leakedOn(node), 0),
    };
  },
};

const KILL_EVERY_SAMPLES = 10;

export const requestStorm: Experiment<"orphans" | "unreported" | "unanswered" | "kills" | "requests"> = {
  id: "request_storm",
  setup: { parameters: { ...parameters, taskEveryMs: 100 }, plan: "at 0.5 s: delay data loads by 400 ms" },
  measure(lab) {
    const observed = lab.open();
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
    const count = (wanted?: string): number =>
      requests.reduce(
        (sum, one) => sum + (wanted === undefined || one.outcome === wanted ? one.count : 0),
        0,
      );
    const unreported = kills === 0 ? null : Math.max(0, kills - count("helper_crashed"));
    return { orphans, unreported, unanswered: count("unavailable"), kills, requests: count() };
  },
};
