/** What an agent does for the search: propose and bid, rank the shortlist, or train the winner on all rows. */

import { createPrng } from "#beam/base/index.ts";
import { type Context, isTagged } from "#beam/kernel/index.ts";
import { nextIndex, nextOpenUnit, sumBy, type UniformSource } from "#beam/numeric/index.ts";
import {
  type AgentRole,
  type AgentState,
  canComputeNow,
  computeThen,
  roleState,
} from "#mabeam/platform/index.ts";
import { type Agreed, heldAnswer, requestIn, sendIfAnswer } from "#mabeam/rounds/index.ts";
import { AUTOML, SCALER_SEES_TEST, type Strategy, VALIDATES_ON_TEST } from "./names.ts";
import {
  describePipeline,
  FAMILIES,
  type FamilyName,
  fullSplitOf,
  KEEP_PERCENTS,
  type Measurement,
  measure,
  type Pipeline,
  REDUCTIONS,
  SCALERS,
} from "./pipeline.ts";
import {
  INITIAL_CREDITS,
  type Proposal,
  type Reply,
  requestedParent,
  resultsOf,
  type Search,
  type Settings,
  shortlistOf,
  winnerOf,
} from "./search.ts";
import { getSplit, joined, sampleOf, splitName } from "./splits.ts";

/** Estimates and votes use a sample; only the selected pipeline is worth a full fit. */
const SAMPLE_ROWS = { train: 200, validation: 100 } as const;
/** A job is charged at most this much virtual time, so that it meets the deadline on any table. */
export const JOB_SECONDS_MAX = 2;
/** An agent on a slow node skips a step instead of queueing it. */
const JOBS_MAX = 2;

const LAST_REQUEST = roleState<string>("automlRequest");

interface RoleOptions {
  readonly strategy: Strategy;
  readonly hasBaseline: boolean;
}

export const searchRole = (options: RoleOptions): AgentRole => ({
  onStart(ctx, agent) {
    if (!ctx.hasDefect(VALIDATES_ON_TEST)) return agent;
    const { spec } = agent;
    return { ...agent, spec: { ...spec, config: { ...spec.config, heldOut: splitName("test") } } };
  },
  onMessage(ctx, message, agent) {
    if (sendIfAnswer(ctx, AUTOML, message)) return agent;
    const request = requestIn<Search, Settings>(AUTOML, message);
    if (request === undefined) return undefined;
    const backlog = agent.jobs.filter(
      ({ result }) => result.kind === "role" && isTagged(result.message, AUTOML),
    ).length;
    if (LAST_REQUEST.live(agent) === request.id || agent.isSuspended || backlog >= JOBS_MAX) return agent;
    const { reply, flops } = work(ctx, agent, request, options);
    const charged = Math.min(flops, JOB_SECONDS_MAX * agent.spec.config.flopsPerSecond);
    const answer = heldAnswer(AUTOML, request, agent.spec.id, reply);
    if (canComputeNow(ctx, agent, charged, answer))
      return computeThen(ctx, LAST_REQUEST.withLive(agent, request.id), charged, answer);
    // Only one agent is asked for the full fit, so the search would wait for this one for ever.
    if (request.value.phase === "train")
      sendIfAnswer(
        ctx,
        AUTOML,
        heldAnswer(AUTOML, request, agent.spec.id, { kind: "declined", testRowsRead: 0 }),
      );
    return agent;
  },
});

function work(
  ctx: Context,
  { spec }: AgentState,
  { value: search, settings }: Agreed<Search, Settings>,
  { strategy, hasBaseline }: RoleOptions,
): { reply: Reply; flops: number } {
  const seed = ctx.draw(`agent:${spec.id}`);
  const source = createPrng("automl", seed);
  const rowsOf = (split: "train" | "validation") =>
    sampleOf(
      getSplit(ctx, split),
      search.phase === "train" ? Number.POSITIVE_INFINITY : SAMPLE_ROWS[split],
      source,
    );
  const [train, validation] = [rowsOf("train"), rowsOf("validation")];
  const tryOut = ({ pipeline }: { readonly pipeline: Pipeline }): Measurement => {
    const rows = search.phase === "train" ? getSplit(ctx, fullSplitOf(pipeline)) : train;
    const statistics = ctx.hasDefect(SCALER_SEES_TEST) ? joined(rows, getSplit(ctx, "test")) : rows;
    return measure(pipeline, rows, validation, statistics);
  };
  const families = familiesFor(train.targets !== undefined);
  // The baseline has its own random numbers and costs no virtual time, so it leaves the search as it is.
  const baseline = (count: number) => {
    if (!hasBaseline) return undefined;
    const own = createPrng("random search", seed);
    const pipelines = Array.from({ length: count }, () => randomPipeline(families, own));
    return { draws: pipelines.map((pipeline) => ({ pipeline, estimate: tryOut({ pipeline }).score })) };
  };
  const round = search.rounds.at(-1);
  if (search.phase === "vote") {
    const measured = shortlistOf(round).map(tryOut);
    const total = (field: keyof Measurement): number => sumBy(measured, (one) => one[field]);
    const scores = measured.map(({ score }) => score);
    return {
      reply: { kind: "ballot", scores, testRowsRead: total("testRowsRead"), ...baseline(scores.length) },
      flops: total("flops"),
    };
  }
  const winner = search.phase === "train" ? winnerOf(round) : undefined;
  if (winner !== undefined) {
    const { flops, ...result } = tryOut(winner);
    const compared = round?.random && { randomScore: tryOut(round.random).score };
    return { reply: { kind: "result", ...result, ...compared }, flops };
  }
  const parentRound = requestedParent(search, settings);
  const served = parentRound !== undefined && { varyRequestUs: settings.varyRequestUs as number };
  const chosen = choosePipeline(search, { index: spec.index, families, strategy, parentRound }, source);
  const { score: estimate, flops, testRowsRead } = tryOut(chosen);
  // The price is the second-highest bid, so an agent bids its estimate, as far as its credits go.
  const bid = Math.min(Math.round(100 * estimate), search.credits[spec.id] ?? INITIAL_CREDITS);
  return {
    reply: { kind: "proposal", ...chosen, estimate, bid, testRowsRead, ...served, ...baseline(1) },
    flops,
  };
}

// How an agent chooses what to propose: a variation of one of the best results so far, or a fresh draw.

const VARIATION_SHARE = 0.6;
const PARENTS = 2;
const ATTEMPTS = 20;

/** Where `evolution` starts: poor on purpose, and usable for classes and for regression. */
const WEAK_PIPELINE: Pipeline = {
  scaler: "standard",
  reduction: "best features",
  keepPercent: 25,
  family: "extra_trees",
  hyperparameters: { trees: 3, depth: 3 },
};

interface Proposer {
  readonly index: number;
  readonly families: readonly FamilyName[];
  readonly strategy: Strategy;
  /** The round whose pipeline a user wants varied. */
  readonly parentRound?: number | undefined;
}

function familiesFor(isRegression: boolean): readonly FamilyName[] {
  return (Object.keys(FAMILIES) as FamilyName[]).filter(
    (name) => !(isRegression && FAMILIES[name].isClassifierOnly),
  );
}

function randomPipeline(families: readonly FamilyName[], source: UniformSource): Pipeline {
  return drawn(anyOf(families, source), source);
}

/** Never a pipeline that has been trained, unless it finds no other. */
function choosePipeline(
  search: Search,
  agent: Proposer,
  source: UniformSource,
): Pick<Proposal, "pipeline" | "parentRound"> {
  const { families } = agent;
  // Agents take turns, so that the first round already covers the families.
  const family = families[(agent.index + search.rounds.length) % families.length] as FamilyName;
  const results = resultsOf(search);
  const isEvolution = agent.strategy === "evolution";
  if (isEvolution && results.length === 0) return { pipeline: WEAK_PIPELINE, parentRound: null };
  const requested = results.find(({ round }) => round === agent.parentRound);
  const trained = new Set(results.map(({ pipeline }) => describePipeline(pipeline)));
  for (let attempt = 1; ; attempt++) {
    const isVariation = isEvolution || (results.length > 0 && nextOpenUnit(source) < VARIATION_SHARE);
    const parent = requested ?? (isVariation ? anyOf(results.slice(0, PARENTS), source) : undefined);
    const pipeline = parent
      ? isEvolution
        ? mutated(parent.pipeline, family, source)
        : varied(parent.pipeline, source)
      : drawn(family, source);
    if (attempt === ATTEMPTS || !trained.has(describePipeline(pipeline)))
      return { pipeline, parentRound: parent?.round ?? null };
  }
}

function anyOf<T>(items: readonly T[], source: UniformSource): T {
  return items[nextIndex(source, items.length)] as T;
}

function drawn(family: FamilyName, source: UniformSource): Pipeline {
  const grid = Object.entries(FAMILIES[family].grid);
  return {
    scaler: anyOf(SCALERS, source),
    reduction: anyOf(REDUCTIONS, source),
    keepPercent: anyOf(KEEP_PERCENTS, source),
    family,
    hyperparameters: Object.fromEntries(grid.map(([name, values]) => [name, anyOf(values, source)])),
  };
}

/** Like `varied`, but the one change may also replace the model by one of `family`. */
function mutated(parent: Pipeline, family: FamilyName, source: UniformSource): Pipeline {
  const { scaler, reduction, keepPercent, hyperparameters } = drawn(family, source);
  const changes = [
    { scaler },
    { reduction, keepPercent },
    { family, hyperparameters },
    varied(parent, source),
  ];
  return { ...parent, ...anyOf<Partial<Pipeline>>(changes, source) };
}

/** Changes one thing: the scaler, the reduction, or a hyperparameter by one step. */
function varied(parent: Pipeline, source: UniformSource): Pipeline {
  const { scaler, reduction, keepPercent } = drawn(parent.family, source);
  const steps = Object.entries(FAMILIES[parent.family].grid).flatMap(([name, values]) => {
    const at = values.indexOf(parent.hyperparameters[name] as number);
    return values
      .filter((_, i) => Math.abs(i - at) === 1)
      .map((value) => ({ hyperparameters: { ...parent.hyperparameters, [name]: value } }));
  });
  return { ...parent, ...anyOf([{ scaler }, { reduction, keepPercent }, ...steps], source) };
}
