/** Runs of the tuning loop as a user starts them, with a feature and a plan, and a small service to tune. */

import { expect } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "#api/options.ts";
import { definePlatform, recordMetric } from "#api/platform.ts";
import { reportOf } from "#api/run-report.ts";
import type { RunOptions, RunReport } from "#api/run-scenario.ts";
import { type ConfigState, configStateOf } from "#foundation/config/index.ts";
import { readTeam, summarizePlatform } from "#mabeam/platform/index.ts";
import type { Proposal } from "#mabeam/variables/index.ts";
import { defineFeature, defineServer, noreply, type Service, started } from "../../../index.ts";

type Feature = ReturnType<typeof defineFeature>;
type Variables = NonNullable<Parameters<typeof defineFeature>[0]["variables"]>;

/** Agents that train little, and try nothing of their own. */
const IDLE_AGENTS = {
  agentsPerNode: 1,
  taskEveryMs: 1_000,
  examplesPerTask: 64,
  trialEveryTasks: 0,
} as const;

export type Moment = ReturnType<typeof summarizePlatform> & {
  readonly values: Readonly<Record<string, unknown>>;
  readonly states: readonly Proposal["state"][];
  /** Of each trial, "purpose verdict". */
  readonly results: readonly string[];
  readonly refusals: readonly string[];
};

export interface Tuned {
  readonly run: Run;
  /** Runs until then, and expects every invariant to hold. */
  at(seconds: number): Moment;
  /** Runs until the condition holds, and fails if it does not by then. */
  until(seconds: number, isReached: (moment: Moment) => boolean): Moment;
  /** What the config server of each running node publishes. */
  published(path: string): readonly unknown[];
  report(): RunReport;
}

export async function openTuned(
  features: readonly Feature[],
  { isSampled = false, ...options }: RunOptions & { readonly isSampled?: boolean },
): Promise<Tuned> {
  const parameters = { ...IDLE_AGENTS, ...options.parameters };
  const scenario = await openScenario(definePlatform({ features }), parameters);
  const settings = settingsOf(scenario, { seed: 1, ...options, parameters });
  const run = new Run({ ...settings, isSampled });
  const { nodes } = run.world;
  const report = (): RunReport => reportOf(run, settings);
  const at = (seconds: number): Moment => {
    run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    const [summary, { variables, proposals }] = [summarizePlatform(nodes, run.world), readTeam(nodes)];
    return {
      ...summary,
      values: Object.fromEntries(Object.entries(variables).map(([name, { value }]) => [name, value])),
      states: proposals.map(({ state }) => state),
      results: (summary.trials ?? []).map(({ purpose, verdict }) => `${purpose} ${verdict}`),
      get refusals() {
        return report().refused.map(({ reason }) => reason);
      },
    };
  };
  const until = (seconds: number, isReached: (moment: Moment) => boolean): Moment => {
    for (;;) {
      const moment = at(Math.min(seconds, run.world.nowUs / 1_000_000 + 0.25));
      if (isReached(moment)) return moment;
      expect(run.world.nowUs, `${moment.states}; ${moment.results}`).toBeLessThan(seconds * 1_000_000);
    }
  };
  const published = (path: string): readonly unknown[] =>
    nodes.flatMap((node) => {
      const pid = node.up ? node.names.get("config_server") : undefined;
      const process = pid && node.find(pid);
      return process ? [(configStateOf(process) as ConfigState).settings[path]] : [];
    });
  return { run, at, until, published, report };
}

export function featureWith(...variables: Variables): Feature {
  return defineFeature({ id: "own", variables });
}

type Worker = { readonly size: number; readonly load: number };

/** A job takes 10 ms with a size of 10, 20 ms with the initial 20 and 650 ms with 90, times the load, give or take 5%. */
const worker: Service<Worker> = {
  server: defineServer<Worker>("worker", {
    init(ctx) {
      ctx.sendAfter(100_000, ctx.self, "work");
      return started({ size: 20, load: 1 });
    },
    handleInfo(ctx, message, state) {
      if (message !== "work") return noreply(state);
      ctx.sendAfter(100_000, ctx.self, "work");
      const { size, load } = state;
      const usualMs = load * (10 + ((size - 10) * (size - 10)) / 10);
      recordMetric(ctx, "work.ms", (usualMs * ctx.drawBetween("noise", 95, 105)) / 100);
      recordMetric(ctx, "work.jobs", load);
      return noreply(state);
    },
  }),
  dependsOn: ["config_server"],
  onConfig: (_ctx, settings) => ({
    size: Number(settings["work.size"]),
    load: Number(settings["work.load"]),
  }),
};

/** `configure work.load = 5` is a surge. With `trialEveryTasks` the agents search for the size themselves. */
export function workFeature(
  given: Pick<Variables[number], "trialEveryTasks" | "load" | "constraints"> = {},
): Feature {
  return defineFeature({
    id: "work",
    settings: {
      "work.size": { title: "Size", initial: 20, min: 1, max: 200, isWhole: true },
      "work.load": { title: "Load", initial: 1, min: 1, max: 10, isWhole: true },
    },
    services: [worker],
    metrics: {
      "work.ms": { kind: "histogram", title: "Time of a job" },
      "work.jobs": { kind: "counter", title: "Jobs" },
    },
    variables: [
      {
        name: "size",
        type: "integer",
        min: 1,
        max: 100,
        scale: "log",
        initial: 20,
        setting: "work.size",
        objective: { metric: "work.ms" },
        ...given,
      },
    ],
  });
}

/** Plan lines that give the first agents a behaviour. */
export function liars(count: number, behaviour: string, atS = 0.5): readonly string[] {
  return Array.from({ length: count }, (_, index) => `at ${atS} s: make agent_0${index + 1} ${behaviour}`);
}
