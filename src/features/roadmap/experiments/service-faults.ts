/** Faults of single services: what the alerts and the health show, whether the platform recovers, and what it still does. */

import { readAgents, readHealth } from "../../../platform/cluster/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { msUntil, named, THREE_AGENTS } from "./observe.ts";

type HangReading = "alertMs" | "duplicates" | "resolveMs" | "healthBefore" | "healthDuring" | "healthAfter";

export const hungService: Experiment<HangReading> = {
  id: "hung_service",
  setup: {
    parameters: THREE_AGENTS,
    plan: "at 2.5 s: kill n2:alerts\nat 2.5 s: kill n3:health_monitor\nat 3 s: suspend n2:config_server for 4 s",
  },
  measure(lab) {
    const observed = lab.open();
    const healthAt = (seconds: number): number => {
      observed.runTo(seconds);
      return 100 * readHealth(observed.run.world.nodes).health;
    };
    const health = { healthBefore: healthAt(2.4), healthDuring: healthAt(6.9), healthAfter: healthAt(10) };
    const subject = { subject: "n2:config_server" };
    const [raised, ...again] = named(observed, "alerts.raised", subject);
    const [resolved] = named(observed, "alerts.resolved", subject);
    return {
      ...health,
      alertMs: raised === undefined ? null : raised.atUs / 1_000 - 3_000,
      duplicates: again.length,
      resolveMs: resolved === undefined ? null : resolved.atUs / 1_000 - 7_000,
    };
  },
};

const FAULTS = [
  "crash n3 for 500 ms",
  "kill n1:agent_01",
  "kill n1:consensus",
  "kill n2:health_monitor",
  "kill n2:service_registry",
  "kill n3:alerts",
];
const FIRST_FAULT_S = 2;
const RECOVERY_S = 4;

export const faultSeries: Experiment<"recoveredPercent" | "faults"> = {
  id: "fault_series",
  setup: {
    parameters: { ...THREE_AGENTS, taskEveryMs: 1_500 },
    plan: FAULTS.map((fault, i) => `at ${FIRST_FAULT_S + i * RECOVERY_S} s: ${fault}`).join("\n"),
  },
  measure(lab) {
    const observed = lab.open();
    const { nodes } = observed.run.world;
    const isHealthy = (): boolean =>
      readHealth(nodes).health === 1 && readAgents(nodes).every(({ status }) => status === "running");
    const recovered = FAULTS.filter((_, i) => {
      const endS = FIRST_FAULT_S + (i + 1) * RECOVERY_S;
      // Late enough that a report from before the fault has expired.
      observed.runTo(endS - 0.25);
      return msUntil(observed, endS - 0.125, isHealthy) !== null;
    });
    return { recoveredPercent: (100 * recovered.length) / FAULTS.length, faults: FAULTS.length };
  },
};

const SERVICES = [
  "telemetry",
  "event_store",
  "config_server",
  "process_registry",
  "service_registry",
  "health_monitor",
  "alerts",
  "agent_replicas",
  "agent_manager",
  "variables",
  "consensus",
];
const FIRST_OUTAGE_S = 3;

export const serviceOutages: Experiment<"worstPercent" | "meanPercent" | "tasksPerSecond"> = {
  id: "service_outages",
  setup: {
    parameters: { ...THREE_AGENTS, taskEveryMs: 250 },
    plan: SERVICES.flatMap((name, i) =>
      ["n1", "n2", "n3"].map((node) => `at ${FIRST_OUTAGE_S + i} s: suspend ${node}:${name} for 990 ms`),
    ).join("\n"),
  },
  measure(lab) {
    const observed = lab.open();
    observed.runTo(FIRST_OUTAGE_S + SERVICES.length);
    const tasks = named(observed, "agent.task_finished");
    const tasksIn = (second: number): number =>
      tasks.filter(({ atUs }) => Math.floor(atUs / 1_000_000) === second).length;
    const tasksPerSecond = tasksIn(FIRST_OUTAGE_S - 1);
    if (tasksPerSecond === 0) return { worstPercent: null, meanPercent: null, tasksPerSecond };
    const shares = SERVICES.map((_, i) => (100 * tasksIn(FIRST_OUTAGE_S + i)) / tasksPerSecond);
    const meanPercent = shares.reduce((sum, share) => sum + share, 0) / shares.length;
    return { worstPercent: Math.min(...shares), meanPercent, tasksPerSecond };
  },
};
