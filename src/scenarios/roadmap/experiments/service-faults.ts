/** Faults of single services: what the alerts and the health show, and whether the platform recovers. */

import { HEALTH_MONITOR } from "#foundation/health/index.ts";
import { readAgents, readHealth, readServices } from "#mabeam/platform/index.ts";
import type { Experiment, ObservedRun } from "../criteria/criterion.ts";
import { msUntil, named, schedule, serversOn, THREE_AGENTS } from "./observe.ts";

type HangReading =
  "alertMs" | "duplicates" | "resolveMs" | "healthBefore" | "healthDuring" | "healthAfter" | "unnoticed";

/** Suspends all servers of n2 but its health monitor, and counts those that are not shown as unhealthy 2.5 s later. */
function unnoticedHangs(observed: ObservedRun, fromS: number): number {
  const { nodes } = observed.run.world;
  const servers = nodes
    .slice(1, 2)
    .flatMap(serversOn)
    .filter((name) => name !== HEALTH_MONITOR);
  schedule(observed, servers.map((name) => `at ${fromS} s: suspend n2:${name}`).join("\n"));
  observed.runTo(fromS + 2.5);
  const shown = readServices(nodes).filter(({ node, reason }) => node === "n2" && reason === "not answering");
  return servers.filter((server) => !shown.some(({ name }) => name === server)).length;
}

export const hungService: Experiment<HangReading> = {
  id: "hung_service",
  setup: {
    parameters: THREE_AGENTS,
    plan: "at 2.5 s: kill n2:alerts\nat 2.5 s: kill n3:health_monitor\nat 3 s: suspend n2:config_server for 4 s",
  },
  measure(context) {
    const observed = context.open();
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
      unnoticed: unnoticedHangs(observed, 10.25),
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
  measure(context) {
    const observed = context.open();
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
