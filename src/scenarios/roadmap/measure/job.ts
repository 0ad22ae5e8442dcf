/** The unit of work: one experiment on one seed and configuration. Jobs and their readings are plain data. */

import type { JobHost } from "#analysis/experiments/job-runner.ts";
import { runOptionsOf } from "#analysis/experiments/open-order.ts";
import { Run } from "#analysis/run/run.ts";
import { assert, ensure, SECOND_US } from "#beam/base/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Resources } from "#beam/world/scenario.ts";
import { platform } from "../../platform/index.ts";
import { CRITERIA } from "../criteria/all.ts";
import type { Configuration, ObservedRun, OpenOptions, Readings, RunSetup } from "../criteria/criterion.ts";
import { parametersOf } from "./configuration.ts";

export interface Job {
  readonly experiment: string;
  readonly seed: number;
  readonly configuration: Configuration;
}

export function runJob(job: Job, { resources }: JobHost): Readings {
  const { experiment } = ensure(
    CRITERIA.find((criterion) => criterion.experiment.id === job.experiment),
    `there is no experiment "${job.experiment}"`,
  );
  return experiment.measure({
    seed: job.seed,
    configuration: job.configuration,
    open: (options = {}) => openRun(job, experiment.setup, options, resources),
  });
}

export function openRun(job: Job, setup: RunSetup, options: OpenOptions, resources: Resources): ObservedRun {
  const { seed = job.seed, configuration = job.configuration, plan = setup.plan } = options;
  const scenario = options.scenario ?? setup.scenario ?? platform;
  const parameters = { ...setup.parameters, ...options.parameters, ...parametersOf(configuration) };
  const defects = [...(job.configuration.defects ?? []), ...(options.defects ?? [])];
  const opened = runOptionsOf(scenario, { scenario: scenario.id, seed, parameters, defects }, resources);
  assert(opened.ok, `experiment ${job.experiment}: ${opened.ok ? "" : opened.error}`);
  const run = new Run({
    ...opened.value,
    inputs: plan === "" ? [] : scriptOf(plan, scenario.actions),
    checks: options.checks === true,
    isLean: options.trace !== true,
  });
  run.goOn();
  const events: DomainEvent[] = [...run.domain.since(0)];
  run.onDomainEvent = (event) => events.push(event);
  return {
    run,
    events,
    runTo: (seconds) => void run.advance(Math.round(seconds * SECOND_US), Number.POSITIVE_INFINITY),
  };
}
