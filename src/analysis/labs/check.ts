/** Checks a solution: runs each stage on its seeds, shrinks the first failure of each, and adds up the points. */

import { ensure } from "#beam/base/index.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import type { FaultPlan } from "#beam/world/faults/plan.ts";
import { writeFault } from "#beam/world/faults/plan-text.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { JOURNAL_VERSION } from "#beam/world/journal.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { shrinkList } from "../campaign/delta-debugging.ts";
import { Run } from "../run/run.ts";
import { Aimer } from "./aimer.ts";
import { budgetOf, evaluate, tightest } from "./checkers.ts";
import { drawEpisodes, inputsOf, planOfFault, startUsOf } from "./episodes.ts";
import { inUs, type LabEpisode, type LabHistory, type LabSession, RUNS, type Stage, stageOf } from "./lab.ts";
import { LabLog } from "./lab-log.ts";
import { printsOf } from "./prints.ts";
import type { Budget, LabFailure, LabProgress, LabResult, StageResult } from "./results.ts";

export interface CheckOptions {
  /** The first seed of each stage. */
  readonly seed: number;
  /** Seeds for each stage, instead of the lab's own numbers. */
  readonly seeds?: number | undefined;
  /** The ids of the stages to run; default: all. */
  readonly stages?: readonly string[] | undefined;
  /** The most runs that are spent on shrinking a failure. */
  readonly shrinkTriesMax?: number;
  /** How many printed lines each stage reports; default: none. */
  readonly prints?: number;
}

const SHRINK_TRIES_MAX = 40;

/**
 * Drops episodes while the same check fails. A fault goes together with its repair, so no run is left with a fault that
 * never ends. Yields after each try.
 */
function* shrink(job: Job, failing: Outcome, triesMax = SHRINK_TRIES_MAX): Generator<undefined, Outcome> {
  const check = failing.violation?.check ?? "";
  const episodes = yield* shrinkList(failing.episodes, {
    order: "backward",
    triesMax,
    stillFails: (fewer) => failsWith(job, fewer, check),
  });
  const shrunk = episodes === failing.episodes ? failing : runGiven(job, episodes);
  return shrunk.violation?.check === check ? shrunk : failing;
}

function failureOf({ session, stage, seed }: Job, shrunk: Outcome, before: Outcome): LabFailure {
  const { episodes, hash } = shrunk;
  const { world } = shrunk.run;
  const { check, cause } = ensure(shrunk.violation, "only a failing run is shrunk");
  const { kind, title } = ensure(
    session.lab.info.checks.find(({ id }) => id === check),
    "each checker is a check of the lab",
  );
  const faults = episodes.flat().sort((a, b) => a.atUs - b.atUs);
  return {
    check,
    kind,
    title,
    cause,
    seed,
    atUs: world.nowUs,
    faults: faults.map((fault) => writeFault(fault, CORE_ACTIONS)),
    episodes: episodes.length,
    episodesBeforeShrinking: before.episodes.length,
    run: {
      journal: JOURNAL_VERSION,
      engine: ENGINE_VERSION,
      scenario: session.scenario.id,
      seed,
      parameters: { stage: stage.id },
      inputs: inputsOf(episodes),
      untilUs: world.nowUs,
      // The event that threw has not been counted.
      events: world.events + Number(hash === ""),
      hash,
    },
  };
}

/** Yields before each run, so that a caller can show progress or give up. */
export function* checkSteps(session: LabSession, options: CheckOptions): Generator<LabProgress, LabResult> {
  const { lab } = session;
  const chosen = options.stages?.map((id) => stageOf(lab, id)) ?? lab.stages;
  const total = chosen.reduce((sum, { seeds }) => sum + (options.seeds ?? seeds), 0);
  let stages: readonly StageResult[] = [];
  for (const stage of chosen) {
    const { id, title, points } = stage;
    const seeds = options.seeds ?? stage.seeds;
    const before = stages.reduce((sum, result) => sum + result.seeds, 0);
    let seedsPassed = 0;
    let budget: Budget | null = null;
    let failure: LabFailure | null = null;
    let last: Outcome | undefined;
    while (seedsPassed < seeds && failure === null) {
      const progress = { done: before + seedsPassed, total, stage: id, seedsPassed, stages };
      yield { ...progress, phase: "running" };
      const job = { session, stage, seed: (options.seed + seedsPassed) >>> 0 };
      const outcome = runDrawn(job);
      last = outcome;
      budget = tightest([budget, outcome.budget]);
      if (outcome.violation === undefined) seedsPassed++;
      else {
        const tries = shrink(job, outcome, options.shrinkTriesMax);
        let step = tries.next();
        for (; step.done !== true; step = tries.next()) yield { ...progress, phase: "shrinking" };
        last = step.value;
        failure = failureOf(job, last, outcome);
      }
    }
    const passed = failure === null;
    const printed = last && options.prints ? { prints: printsOf(last.run, options.prints) } : {};
    stages = [
      ...stages,
      {
        id,
        title,
        points,
        earned: passed ? points : 0,
        passed,
        seeds,
        seedsPassed,
        budget,
        failure,
        ...printed,
      },
    ];
  }
  const score = stages.reduce((sum, { earned }) => sum + earned, 0);
  return { lab: lab.info.id, seed: options.seed, score, stages };
}

// One run of one stage: with faults drawn from the seed, or with given ones.

export interface Job {
  readonly session: LabSession;
  readonly stage: Stage;
  readonly seed: number;
}

export interface Outcome {
  readonly run: Run;
  /** The faults, each episode with concrete times and targets. */
  readonly episodes: readonly FaultPlan[];
  readonly violation: { readonly check: string; readonly cause: string } | undefined;
  /** What the lab had observed when the run ended. */
  readonly history: LabHistory;
  /** Null unless the run has reached its end. */
  readonly budget: Budget | null;
  /** Empty if an exception has ended the run. */
  readonly hash: string;
}

const CAUSE_LENGTH_MAX = 600;
/** The stage's clock is late by at most this much, unless a fault has stopped it. */
const OVERTIME_US = 1_000_000;

function play(
  job: Job,
  scenario: Scenario,
  fixed: readonly FaultPlan[],
  aimed: readonly LabEpisode[],
): Outcome {
  const { session, stage, seed } = job;
  const parameters = { ...defaultsOf(scenario.parameters), stage: stage.id };
  const run = new Run({ scenario, seed, parameters, resources: {}, inputs: inputsOf(fixed), isLean: true });
  const { world } = run;
  const view = {
    nodes: world.nodes,
    network: world.network,
    inputs: world.inputs,
    emitted: run.domain,
    get nowUs() {
      return world.nowUs;
    },
  };
  const log = new LabLog(view, session.lab, session.solver);
  const aimer = new Aimer(stage, world, log, aimed);
  const ended = (violation: Outcome["violation"], hash = ""): Outcome => ({
    run,
    episodes: [...fixed, ...aimer.injected.filter((plan) => plan.length > 0)],
    violation: violation && {
      ...violation,
      cause: violation.cause.replace(/\s+/g, " ").slice(0, CAUSE_LENGTH_MAX),
    },
    history: log.history(stage.layout),
    budget: log.status.isFinished === true ? budgetOf(session.lab, log.history(stage.layout)) : null,
    hash,
  });
  const limitUs = inUs(stage.layout.durationMs) + OVERTIME_US;
  try {
    while (!run.stopped && log.status.isFinished !== true) {
      aimer.aim();
      if (world.nextTimeUs() > limitUs)
        return ended({ check: RUNS.id, cause: "The stage did not reach its end." }, world.hash());
      world.step();
      log.update();
    }
    const first = run.checks.firstViolation;
    // Hashing refuses state that is not plain data, as it would in any other run of the solution.
    return ended(first && { check: first.checker, cause: first.text }, world.hash());
  } catch (thrown) {
    // A callback that failed may have left such state behind, and its own error says more.
    const first = run.checks.firstViolation;
    if (first?.checker === RUNS.id) return ended({ check: RUNS.id, cause: first.text });
    const message = thrown instanceof Error ? thrown.message : "the code threw something that is no Error";
    return ended({ check: RUNS.id, cause: `The run stopped with an error: ${message}` });
  }
}

/**
 * Evaluates the lab's safety checks only once, at the end, which is much faster. A safety violation does not go away, so
 * the run fails exactly if its replay does. Returns every check that fails.
 */
function screen(job: Job, fixed: readonly FaultPlan[], aimed: readonly LabEpisode[]) {
  const { lab, scenario } = job.session;
  const safety = lab.checks.filter(({ kind }) => kind === "safety");
  const checkers = scenario.checkers.filter(({ id }) => !safety.some((check) => check.id === id));
  const outcome = play(job, { ...scenario, checkers }, fixed, aimed);
  const unsafe = safety.filter((check) => evaluate(check, outcome.history) !== undefined).map(({ id }) => id);
  const failed = outcome.violation === undefined ? unsafe : [...unsafe, outcome.violation.check];
  return { outcome, failed, exact: unsafe.length > 0 ? scenario : { ...scenario, checkers } };
}

/** A run that fails is played again as its journal would be, up to the first violation. */
function judge(job: Job, fixed: readonly FaultPlan[], aimed: readonly LabEpisode[]): Outcome {
  const { outcome, failed, exact } = screen(job, fixed, aimed);
  if (failed.length === 0) return outcome;
  const replayed = play(job, exact, outcome.episodes, []);
  if (replayed.violation !== undefined) return replayed;
  if (outcome.hash === "") return outcome;
  const cause = `The check ${failed[0]} failed in only one of two runs with the same seed, so some code keeps state outside a process.`;
  return { ...outcome, violation: { check: RUNS.id, cause } };
}

function failsWith(job: Job, episodes: readonly FaultPlan[], check: string): boolean {
  return screen(job, episodes, []).failed.includes(check);
}

export function runDrawn(job: Job): Outcome {
  const episodes = drawEpisodes(job.stage, job.seed);
  const fixed = episodes.flatMap((episode) => {
    const { fault, forMs } = episode;
    const plan = typeof fault === "function" ? [] : planOfFault(job.stage, fault, startUsOf(episode), forMs);
    return plan.length === 0 ? [] : [plan];
  });
  const aimed = episodes.filter(({ fault }) => typeof fault === "function");
  return judge(job, fixed, aimed);
}

function runGiven(job: Job, episodes: readonly FaultPlan[]): Outcome {
  return judge(job, episodes, []);
}

export interface SeedRun {
  /** The seed's faults, aimed ones included. */
  readonly inputs: readonly InputRecord[];
  readonly violation: Outcome["violation"];
  readonly events: number;
}

export function runSeed(session: LabSession, stage: string, seed: number): SeedRun {
  const { episodes, violation, run } = runDrawn({ session, stage: stageOf(session.lab, stage), seed });
  return { inputs: inputsOf(episodes), violation, events: run.world.events };
}
