/** Makes every spawn site run, and counts the processes outside the supervision tree every 5 ms. */

import { readCensus } from "#mabeam/platform/index.ts";
import type { Experiment } from "../criteria/criterion.ts";
import { THREE_AGENTS } from "./observe.ts";

const STEP_MS = 5;
const END_MS = 3_500;

/** Monitoring, heavy work and the protocol runner: what the roadmap wants supervised first. */
const CRITICAL = [
  "alerts",
  "monitor_starter",
  "health_monitor",
  "service_registry",
  "model_selection",
  "proposal_runner",
];

export const processCensus: Experiment<
  "criticalOrphans" | "orphans" | "orphansAtEnd" | "coverage" | "processes"
> = {
  id: "process_census",
  setup: {
    parameters: { ...THREE_AGENTS, taskEveryMs: 400 },
    plan: `at 1.5 s: suspend n1:agent_01 for 500 ms
at 1.5 s: suspend n2:agent_02 for 500 ms
at 1.5 s: propose learning_rate = 0.03
at 2.5 s: add an agent on n2
at 3 s: stop agent_03`,
  },
  measure(context) {
    const { run, runTo } = context.open();
    const seen = new Map<string, string>();
    let census = readCensus(run.world.nodes);
    let coverage = 100;
    for (let ms = STEP_MS; ms <= END_MS; ms += STEP_MS) {
      runTo(ms / 1_000);
      const before = new Set(census.orphans.map(({ pid }) => pid));
      census = readCensus(run.world.nodes);
      // A child exists a moment before its supervisor has noted it.
      const lasting = census.orphans.filter(({ pid }) => before.has(pid));
      for (const { pid, label } of lasting) seen.set(pid, label);
      coverage = Math.min(coverage, 100 * (1 - lasting.length / census.processes));
    }
    const criticalOrphans = [...seen.values()].filter((label) => CRITICAL.includes(label)).length;
    return {
      criticalOrphans,
      orphans: seen.size,
      orphansAtEnd: census.orphans.length,
      coverage,
      processes: census.processes,
    };
  },
};
