/** Runs one step of the Roadmap page before and after its phase, or measures one metric at every stage. */

import type { JobHost } from "#analysis/experiments/job-runner.ts";
import { ensure } from "#beam/base/index.ts";
import { CRITERIA } from "../criteria/all.ts";
import type { Configuration, Readings } from "../criteria/criterion.ts";
import { meets } from "../measure/evaluate.ts";
import { openRun, runJob } from "../measure/job.ts";
import { describeRun } from "../measure/shown-run.ts";
import { STAGE_TITLES } from "../phases.ts";
import { STEPS } from "./steps.ts";
import type { FactsByStep, FaultStep, Metric, MetricId, Side, StoryJob } from "./story.ts";

const NONE = { comparison: "=", value: 0 } as const;

export function recordPart(job: StoryJob, host: JobHost): readonly Side[] | Metric {
  if ("metric" in job) return measureMetric(job.metric, job.seed, host);
  const step = STEPS[job.step];
  return [step.phase - 1, step.phase].map((stage) => ({
    stage,
    facts: readFacts(job.step, job.seed, { stage, flags: {} }, host),
    run: describeRun(step, stage),
  }));
}

export function readFacts<Id extends FaultStep>(
  id: Id,
  seed: number,
  configuration: Configuration,
  host: JobHost,
): FactsByStep[Id] {
  const step = STEPS[id];
  const observed = openRun({ experiment: "story", seed, configuration }, step.setup, {}, host.resources);
  return step.read(observed, describeRun(step, configuration.stage).inputs);
}

function measureMetric(id: MetricId, seed: number, host: JobHost): Metric {
  const stages = STAGE_TITLES.map((_, stage): Configuration => ({ stage, flags: {} }));
  const judge = (target: Metric["target"], values: readonly (number | null)[]): Metric => ({
    target,
    cells: values.map((value) => ({ value, met: value !== null && meets(value, target) })),
  });
  if (id === "agents_lost") {
    const teams = stages.map((stage) => readFacts("failover", seed, stage, host).agents);
    return judge(
      NONE,
      teams.map((agents) => agents.filter(({ node }) => node === null).length),
    );
  }
  const { experiment, baselineStage, sample, target } = ensure(
    CRITERIA.find((criterion) => criterion.id === id),
    `there is no criterion "${id}"`,
  );
  const readings = stages.map((configuration) =>
    runJob({ experiment: experiment.id, seed, configuration }, host),
  );
  return judge(
    target,
    readings.map((own, stage) => sample(own, readings[baselineStage ?? stage] as Readings)),
  );
}
