/**
 * Experiments on a worker pool: a sweep over values and seeds, a seed search, and shrinking of its failure.
 *
 * Invariant: the result depends only on the plan. Runs are in the order of their jobs, a search returns the lowest failing seed, and
 * shrinking reads each step's results in order.
 */

import type {
  ExperimentOrder,
  RunOrder,
  SeedOrder,
  SeedResult,
  TrialOutcome,
} from "#analysis/experiments/order.ts";
import { SeedSearch, type SeedSearchPlan } from "#analysis/experiments/seed-search-order.ts";
import {
  type ShrinkState,
  settleShrink,
  shrinkCandidates,
  shrinkHorizonUs,
  startShrink,
} from "#analysis/experiments/shrink-steps.ts";
import type { SweepJob, SweepPlan } from "#analysis/experiments/sweep.ts";
import { answerSweep } from "#analysis/experiments/sweep-answer.ts";
import { refineSweep } from "#analysis/experiments/sweep-refinement.ts";
import { type SweepRun, sweepRunOf } from "#analysis/experiments/sweep-runs.ts";
import { sum } from "#beam/numeric/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { ExperimentPool } from "./experiment-pool.ts";
import type { Reply } from "./protocol.ts";

export interface SweepProgress {
  /** How much of all runs together is done, 0 to 1. */
  readonly share: number;
  readonly events: number;
  /** The runs that are done, in the order of the jobs. It is a new array only when another has finished. */
  readonly runs: readonly SweepRun[];
}

/** Runs every job. One that fails gives a run with its error, and the others go on. */
export async function runSweep(
  pool: Pick<ExperimentPool, "run">,
  { jobs }: SweepPlan,
  onProgress: (progress: SweepProgress) => void,
): Promise<readonly SweepRun[]> {
  const byJob: (SweepRun | undefined)[] = jobs.map(() => undefined);
  const shares = jobs.map(() => 0);
  const events = jobs.map(() => 0);
  let runs: readonly SweepRun[] = [];
  const report = (at: number, share: number, handled: number): void => {
    shares[at] = share;
    events[at] = handled;
    onProgress({ share: sum(shares) / jobs.length, events: sum(events), runs });
  };
  await Promise.all(
    jobs.map(async (job, at) => {
      const reply = await pool.run(job.order, (progress) => report(at, progress.share, progress.events));
      const finished = sweepRunOf(job, reply);
      byJob[at] = finished;
      runs = byJob.filter((run) => run !== undefined);
      report(at, 1, finished.outcome?.events ?? 0);
    }),
  );
  return runs;
}

/**
 * Runs a sweep and its refining rounds. `runJobs` gets the whole plan so far, the jobs that are new in it, and the earlier runs.
 * It stops the sweep by returning fewer runs than it was given jobs. The result has the runs in the order of the plan's jobs.
 */
export async function runRefinedSweep(
  first: SweepPlan,
  runJobs: (
    plan: SweepPlan,
    jobs: readonly SweepJob[],
    earlier: readonly SweepRun[],
  ) => Promise<readonly SweepRun[]>,
  resultId?: string,
): Promise<{ readonly plan: SweepPlan; readonly runs: readonly SweepRun[] }> {
  let plan = first;
  let runs = await runJobs(plan, plan.jobs, []);
  for (let round = 1; runs.length === plan.jobs.length; round++) {
    const earlier = plan.jobs;
    const next = refineSweep(plan, answerSweep(plan, runs, resultId), round);
    if (next === undefined) break;
    plan = next;
    const added = plan.jobs.filter((job) => !earlier.includes(job));
    const all = [...runs, ...(await runJobs(plan, added, runs))];
    runs = plan.jobs.flatMap(({ values, order }) =>
      all.filter((run) => run.values === values && run.seed === order.seed),
    );
  }
  return { plan, runs };
}

export interface SeedSearchProgress {
  readonly seeds: number;
  readonly events: number;
  /** Number of seeds that violated an invariant other than the wanted one. */
  readonly others: number;
  readonly found: SeedResult | null;
  /** Set at the end if a search that found nothing is inconclusive: the reason. */
  readonly whyInconclusive?: string | undefined;
}

/** Tries seeds until one violates the wanted invariant or none are left. */
export async function searchSeeds(
  pool: ExperimentPool,
  plan: SeedSearchPlan & Omit<SeedOrder, "kind" | "seed" | "faults">,
  onProgress: (progress: SeedSearchProgress) => void,
): Promise<Reply<SeedSearchProgress>> {
  const { scenario, parameters, defects, strikes = "many" } = plan;
  const hunt = new SeedSearch(plan);
  let problem: string | null = null;
  const facts = (): SeedSearchProgress => {
    const { seeds, events, others, found } = hunt;
    return { seeds, events, others, found };
  };
  const lookOn = async (settled: () => void): Promise<void> => {
    for (let seed = hunt.hand(); seed !== undefined && problem === null; seed = hunt.hand()) {
      const reply = await pool.run({ kind: "seed", scenario, parameters, defects, strikes, seed });
      if (hunt.isOver) return;
      if (reply.ok) hunt.take(reply.value as SeedResult);
      else problem ??= reply.error;
      if (problem !== null || hunt.isOver) settled();
      else onProgress(facts());
    }
  };
  // Higher seeds may still be running in other workers; their results are not awaited.
  await new Promise<void>((settled) => {
    for (let i = 0; i < pool.size; i++) void lookOn(settled);
  });
  if (problem !== null) return { ok: false, error: problem };
  return { ok: true, value: { ...facts(), whyInconclusive: hunt.whyInconclusive } };
}

export interface ShrinkProgress {
  /** The script so far. */
  readonly inputs: readonly InputRecord[];
  readonly tries: number;
}

export interface Shrunken extends ShrinkProgress {
  /** The same kind of answer as the seed search's, with fewer inputs. */
  readonly result: SeedResult;
}

/** Removes inputs while the same invariant still fails. A campaign's finding is rerun as a whole seed, with its healing inputs. */
export async function shrinkFound(
  pool: ExperimentPool,
  { scenario, defects, found }: Pick<RunOrder, "scenario" | "defects"> & { readonly found: SeedResult },
  onProgress: (progress: ShrinkProgress) => void,
): Promise<Reply<Shrunken>> {
  if (found.violation === null) return { ok: false, error: "No invariant is violated in this run." };
  const run: RunOrder = { scenario, defects, seed: found.seed, parameters: found.parameters };
  let state = startShrink(found.violation.isOfCampaign ? found.faults : found.inputs, found.violation);
  while (!state.isDone) {
    const candidates = shrinkCandidates(state, pool.size);
    const orders = candidates.map((inputs) => orderOf(run, state, inputs));
    const replies = await Promise.all(orders.map((order) => pool.run(order)));
    const refused = replies.find((reply) => !reply.ok);
    if (refused?.ok === false) return refused;
    const outcomes = replies.map((reply) => (reply as { readonly value: TrialOutcome | SeedResult }).value);
    state = settleShrink(
      state,
      candidates,
      outcomes.map(({ violation }) => violation),
    );
    onProgress({ inputs: state.inputs, tries: state.tries });
  }
  const result = await finalResult(pool, run, { state, found });
  if (!result.ok) return result;
  return { ok: true, value: { inputs: state.inputs, tries: state.tries, result: result.value } };
}

function orderOf(run: RunOrder, state: ShrinkState, inputs: readonly InputRecord[]): ExperimentOrder {
  if (state.violation.isOfCampaign) return { ...run, kind: "seed", faults: inputs };
  return { ...run, kind: "trial", inputs, untilUs: shrinkHorizonUs(state) };
}

/** Finds the time just before the shrunk run's violation, and the hash there. */
async function finalResult(
  pool: ExperimentPool,
  run: RunOrder,
  { state, found }: { readonly state: ShrinkState; readonly found: SeedResult },
): Promise<Reply<SeedResult>> {
  const { inputs, violation } = state;
  if (violation.isOfCampaign) {
    const reply = await pool.run({ ...run, kind: "seed", faults: inputs });
    return reply.ok ? { ok: true, value: reply.value as SeedResult } : reply;
  }
  const untilUs = Math.max(0, violation.atUs - 1);
  const reply = await pool.run({ ...run, kind: "trial", inputs, untilUs });
  if (!reply.ok) return reply;
  const { hash, events } = reply.value as TrialOutcome;
  const before = { atUs: untilUs, hash };
  return { ok: true, value: { ...found, inputs, faults: inputs, violation, before, events } };
}
