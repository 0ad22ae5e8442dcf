/** Kills the monitors and the coordination servers of one node in turn, and times their return. */

import type { Experiment } from "../criteria/criterion.ts";
import { msUntil, THREE_AGENTS } from "./observe.ts";

const VICTIMS = [
  "alerts",
  "health_monitor",
  "service_registry",
  "coordination_monitor",
  "variables",
  "consensus",
];
const FIRST_MS = 1_000;
const GAP_MS = 250;

export const monitorKills: Experiment<
  "restartedPercent" | "slowestMs" | "alertLoops" | "healthLoops" | "dependencyLoops"
> = {
  id: "monitor_kills",
  setup: {
    parameters: THREE_AGENTS,
    plan: [
      "at 100 ms: fail handler of n1/monitor_starter 1 times",
      ...VICTIMS.map((name, i) => `at ${FIRST_MS + i * GAP_MS + 1} ms: kill n2:${name}`),
    ].join("\n"),
  },
  measure(context) {
    const observed = context.open();
    const { nodes } = observed.run.world;
    observed.runTo(FIRST_MS / 1_000);
    const timesMs = VICTIMS.map((name, i) => {
      const victim = nodes[1]?.names.get(name);
      const isBack = (): boolean => (nodes[1]?.names.get(name) ?? victim) !== victim;
      return msUntil(observed, (FIRST_MS + (i + 1) * GAP_MS) / 1_000, isBack);
    });
    const running = (name: string): number => nodes.filter(({ names }) => names.has(name)).length;
    const recovered = timesMs.filter((ms, i) => ms !== null && running(VICTIMS[i] ?? "") === nodes.length);
    return {
      restartedPercent: (100 * recovered.length) / VICTIMS.length,
      slowestMs: timesMs.includes(null) ? null : Math.max(...timesMs.map(Number)),
      alertLoops: running("alerts"),
      healthLoops: running("health_monitor"),
      dependencyLoops: running("service_registry"),
    };
  },
};
