/**
 * Experiments on a worker pool: one scenario over many seeds, a seed search, and shrinking of its failure.
 *
 * Invariant: the result depends only on the plan. Outcomes are in seed order, a search returns the lowest failing seed, and
 * shrinking reads each step's results in order.
 */

import type {
  ExperimentOrder,
  RunOrder,
  SeedOrder,
  SeedResult,
  TrialOutcome,
} from "../analysis/experiments/order.ts";
import { SeedSearch, type SeedSearchPlan } from "../analysis/experiments/seed-search-order.ts";
import {
  type ShrinkState,
  settleShrink,
  shrinkCandidates,
  shrinkHorizonUs,
  startShrink,
} from "../analysis/experiments/shrink-steps.ts";
import { sum } from "../engine/numeric/index.ts";
import type { InputRecord } from "../engine/world/input.ts";
import type { ExperimentPool } from "./experiment-pool.ts";
import type { Reply } from "./protocol.ts";

export interface MeasurePlan extends Omit<RunOrder, "seed"> {
  readonly seeds: readonly number[];
  readonly inputs: readonly InputRecord[];
  readonly untilUs: number;
}

export interface MeasureProgress {
  /** How much of all runs together is done, 0 to 1. */
  readonly share: number;
  readonly events: number;
  /** The runs that are done, in the order of the seeds. */
  readonly outcomes: readonly TrialOutcome[];
}

/** Runs every seed, stopping at the first refusal. */
export async function measureSeeds(
  pool: ExperimentPool,
  plan: MeasurePlan,
  onProgress: (progress: MeasureProgress) => void,
): Promise<Reply<readonly TrialOutcome[]>> {
  const { seeds, ...rest } = plan;
  const outcomes: (TrialOutcome | undefined)[] = seeds.map(() => undefined);
  const shares = seeds.map(() => 0);
  const events = seeds.map(() => 0);
  const say = (): void =>
    onProgress({
      share: sum(shares) / seeds.length,
      events: sum(events),
      outcomes: outcomes.filter((outcome) => outcome !== undefined),
    });
  const problems = await Promise.all(
    seeds.map(async (seed, i): Promise<string | null> => {
      const reply = await pool.run({ ...rest, kind: "trial", seed }, (progress) => {
        shares[i] = progress.share;
        events[i] = progress.events;
        say();
      });
      if (!reply.ok) return reply.error;
      const outcome = reply.value as TrialOutcome;
      outcomes[i] = outcome;
      shares[i] = 1;
      events[i] = outcome.events;
      say();
      return null;
    }),
  );
  const error = problems.find((problem) => problem !== null);
  if (error !== undefined && error !== null) return { ok: false, error };
  return { ok: true, value: outcomes.filter((outcome) => outcome !== undefined) };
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
