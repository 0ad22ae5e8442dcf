/**
 * An agent's own search on a measured variable. At a task interval it may measure a few points, share them with the team, and
 * ask for a trial of the most promising. It counts intervals, so that it goes on while a role keeps the agent from training.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { momentsOf, varianceOf } from "#beam/numeric/index.ts";
import type { AgentState, TrialResult } from "../../../agents/agent-state.ts";
import { roleOf } from "../../../agents/role.ts";
import { reportTrial } from "../../../agents/search.ts";
import { trialPauseTasks } from "../../../agents/settings.ts";
import { localView } from "../../../coordination/index.ts";
import { behaviourOf } from "../../../protocols/index.ts";
import { changeOf, checkValue, isUndecidedOrPending, variableOf } from "../../../variables/index.ts";
import { compareLosses, type Losses, sampleLosses, withFewValues, Z_95 } from "../../measure/index.ts";
import type { Exploration, FeatureVariable, Measurement } from "../../model/index.ts";
import {
  agreedValues,
  COST_US,
  definitionOf,
  includesValues,
  isCurrent,
  isKnownHarm,
  isRunning,
  isSameChange,
  type LoopView,
  loopOf,
  type Observation,
  SAMPLES,
  type Sample,
  type Sampler,
  studyOf,
  type TrialChange,
  TUNING,
  TUNING_BUGS,
  type Values,
} from "../../model/index.ts";
import {
  candidateAt,
  choicesOf,
  type Exploring,
  isNumeric,
  type SearchPosition,
} from "../../search/index.ts";
import { scored } from "../compare.ts";
import { levelLog } from "../evidence-log.ts";
import { loopView, tellCoordinator } from "../node/view.ts";
import { forgedGain, samplingOf } from "./contribute.ts";
import { POINTS_MIN, recommend } from "./recommend.ts";
import { flopsIn, measureFor, memberOf, type Search, withMember } from "./state.ts";

/** The agent's message to itself, `[EXPLORED, round]`, when the virtual time of a round is over. */
export const EXPLORED = "tuning_explored";

/** The points of one round. A point without noise takes one call, so a round has more of them. */
const POINTS = { noisy: 4, exact: 24, shared: 4 } as const;
/** Candidates that are refused or known cost no virtual time, so their number needs a limit. */
const SKIPS_MAX = 48;
/** After every so many rounds on the same values the pause grows, up to `PATIENCE.max` times its length. */
const PATIENCE = { rounds: 3, max: 4 } as const;
/** In standard errors: an agent's own gain that is worth a trial, and a shift of the current value that means new conditions. */
const Z = { promising: 3, changed: 5 } as const;
const CHANGE_MIN = 0.02;
/** A candidate whose trial was not sure gets more measurements after this time. */
const RETRY_US = 15_000_000;

type Round = {
  readonly exploration: Exploration;
  readonly result: TrialResult | null;
  readonly wanted: readonly TrialChange[] | null;
};

type Tried = {
  readonly values: Values;
  readonly losses: Losses;
  readonly against: Omit<Measurement, "basis">;
};

function isSearchable({ measure, definition, spec }: FeatureVariable): boolean {
  return (
    measure !== undefined && definition.trialEveryTasks !== 0 && spec.writers?.includes("agent") !== false
  );
}

export function explore(ctx: Context, before: AgentState): AgentState {
  let agent = before;
  for (const variable of loopOf(ctx).variables.filter(isSearchable)) {
    const [view, { name }] = [loopView(ctx), variable.spec];
    const { trialEveryTasks = agent.settings.trialEveryTasks } = variable.definition;
    const isVotedOn = localView(ctx).proposals.some(
      (one) => isUndecidedOrPending(one.state) && changeOf(one, name),
    );
    const isTried = view[TUNING].trials.some(
      (one) => isRunning(one) && one.purpose === "search" && one.study === name,
    );
    if (trialEveryTasks === 0 || isVotedOn || isTried || variableOf(view, name)?.isFrozen !== false) continue;
    const search = searchOn(agent, view, name);
    const patience = Math.min(PATIENCE.max, 1 + Math.floor(search.rounds / PATIENCE.rounds));
    const pause = trialPauseTasks({ ...agent.settings, trialEveryTasks }, agent.spec.teamSize) * patience;
    if (!search.isRunning && ctx.drawBetween(`tuning:${agent.spec.id}`, 1, pause) === 1)
      agent = startRound(ctx, agent, { variable, view, search });
  }
  return agent;
}

function searchOn(agent: AgentState, view: LoopView, name: string): Search {
  const { epoch, reads } = studyOf(view[TUNING], name);
  const key = [epoch, ...[name, ...reads].map((one) => variableOf(view, one)?.version)].join();
  const known = Object.hasOwn(memberOf(agent).searches, name) ? memberOf(agent).searches[name] : undefined;
  return known?.key === key
    ? known
    : { key, attempt: 0, rounds: 0, base: null, isRunning: known?.isRunning === true };
}

function withSearch(agent: AgentState, name: string, search: Search): AgentState {
  return withMember(agent, { searches: { ...memberOf(agent).searches, [name]: search } });
}

/** Two variables are coupled if each one's measure reads the other. */
function exploringOf(sampler: Sampler, variable: FeatureVariable, reads: readonly string[]): Exploring {
  const { loop, view, sampling } = sampler;
  const { name } = variable.spec;
  const hasRange = ({ spec, candidates }: FeatureVariable): boolean =>
    !candidates && (isNumeric(spec) || choicesOf(spec).length > 0);
  const coupled = reads
    .flatMap((other) => definitionOf(loop, other) ?? [])
    .filter(
      (one) =>
        hasRange(variable) &&
        hasRange(one) &&
        isSearchable(one) &&
        variableOf(view, one.spec.name)?.isFrozen === false,
    )
    .filter((one) => studyOf(view[TUNING], one.spec.name).reads.includes(name));
  const specs = [variable, ...coupled].map(({ spec }) => spec);
  const fixed = agreedValues(
    view,
    reads.filter((other) => specs.every((spec) => spec.name !== other)),
  );
  const observations = studyOf(view[TUNING], name).observations.filter(
    ({ values }) => includesValues(values, fixed) && specs.every((spec) => spec.name in values),
  );
  return { sampler, variable, specs, observations, source: createPrng("candidates", sampling.seed) };
}

function changesTo(view: LoopView, values: Values): readonly TrialChange[] {
  return Object.entries(values).flatMap(([variable, value]) => {
    const known = variableOf(view, variable);
    return known === undefined || known.value === value
      ? []
      : { variable, value, baseValue: known.value, baseVersion: known.version };
  });
}

/** Valid, different from the agreed values, and not known to be harmful or to have lost a trial. */
function allowedIn(ctx: Context, { loop, view }: Sampler): (values: Values) => boolean {
  const settled = view[TUNING].trials.filter(
    (one) =>
      isCurrent(view, one) &&
      (one.verdict !== "not_sure" || ctx.systemTimeUs() - (one.endedUs ?? 0) < RETRY_US),
  );
  return (values) => {
    const changes = changesTo(view, values);
    const isValid = ({ variable, value }: TrialChange): boolean => {
      const own = definitionOf(loop, variable);
      return own !== undefined && checkValue(own.spec, value, own.validate).ok;
    };
    if (changes.length === 0 || !changes.every(isValid)) return false;
    if (ctx.hasDefect(TUNING_BUGS.forgetsHarm)) return true;
    return (
      !isKnownHarm(view, values) &&
      settled.every((one) => one.verdict === "cancelled" || !isSameChange(one.changes, changes))
    );
  };
}

function startRound(
  ctx: Context,
  before: AgentState,
  {
    variable,
    view,
    search,
  }: { readonly variable: FeatureVariable; readonly view: LoopView; readonly search: Search },
): AgentState {
  const { spec, definition } = variable;
  const sampler = { loop: loopOf(ctx), view, sampling: samplingOf(ctx, before) };
  const base = sampleLosses(sampler, variable, {});
  const exploring = exploringOf(sampler, variable, base.reads);
  const isAllowed = allowedIn(ctx, sampler);
  const { agent, tried, attempt, isDeclined } = tryPoints(ctx, before, {
    exploring,
    base,
    isAllowed,
    attempt: search.attempt,
  });
  // An agent that its role keeps from a trial, such as a device with a flat battery, does not measure the current value either.
  if (isDeclined) return withSearch(agent, spec.name, { ...search, attempt });
  const ranked = tried.toSorted((a, b) => b.against.gain - a.against.gain);
  const under = agreedValues(view, [spec.name, ...base.reads]);
  const observed = ({ values, losses }: Pick<Tried, "values" | "losses">): Observation => ({
    values: { ...under, ...values },
    loss: momentsOf(losses.losses),
    agent: agent.spec.id,
  });
  const observations = [{ values: {}, losses: base }, ...ranked.slice(0, POINTS.shared)].map(observed);
  const wanted = chooseTrial(exploring, { best: ranked[0], added: observations, isAllowed });
  const loss = momentsOf(base.losses);
  const isChanged = search.base !== null && hasShifted(search.base, loss, base.isExact);
  const { epoch } = studyOf(view[TUNING], spec.name);
  const round: Round = {
    exploration: {
      study: spec.name,
      epoch,
      agent: agent.spec.id,
      reads: base.reads,
      observations,
      isChanged,
    },
    result: ranked[0] === undefined ? null : resultOf(ctx, view, ranked[0]),
    wanted: wanted === undefined ? null : changesTo(view, wanted),
  };
  const calls = [base, ...tried.map(({ losses }) => losses)].reduce(
    (sum, { losses }) => sum + losses.length,
    0,
  );
  const next = withSearch(agent, spec.name, {
    ...search,
    attempt,
    rounds: search.rounds + 1,
    base: loss,
    isRunning: true,
  });
  return measureFor(ctx, next, flopsIn(agent, calls * (definition.costUs ?? COST_US)), [
    EXPLORED,
    round as Term,
  ]);
}

/** Without noise it moves on from each better point at once. */
function tryPoints(
  ctx: Context,
  before: AgentState,
  given: {
    readonly exploring: Exploring;
    readonly base: Losses;
    readonly isAllowed: (values: Values) => boolean;
    readonly attempt: number;
  },
): {
  readonly agent: AgentState;
  readonly tried: readonly Tried[];
  readonly attempt: number;
  readonly isDeclined?: true;
} {
  const { exploring, base, isAllowed } = given;
  const { sampler, variable, specs } = exploring;
  const { view } = sampler;
  const names = specs.map(({ name }) => name);
  const previous = Object.fromEntries(
    names.flatMap(
      (name) =>
        variableOf(view, name)
          ?.history.slice(-2, -1)
          .map(({ value }) => [name, value]) ?? [],
    ),
  );
  let position: SearchPosition = { centre: agreedValues(view, names), previous, attempt: given.attempt };
  let [agent, attempt, bestGain] = [before, given.attempt, 0];
  const count = base.isExact
    ? Math.min(POINTS.exact, 2 * POINTS.noisy * (variable.definition.samples ?? SAMPLES) - 1)
    : POINTS.noisy;
  const tried: Tried[] = [];
  for (let skips = 0; tried.length < count && skips < SKIPS_MAX;) {
    let values = candidateAt(exploring, position);
    if (values === undefined) break;
    position = { ...position, attempt: position.attempt + 1 };
    if (bestGain === 0) attempt = position.attempt;
    const [first] = changesTo(view, values);
    if (
      first === undefined ||
      !isAllowed(values) ||
      tried.some((one) => includesValues(one.values, values as Values))
    ) {
      skips++;
      continue;
    }
    if (tried.length === 0) {
      const { variable: name, value, baseVersion } = first;
      const chosen = roleOf(ctx).beforeTrial?.(ctx, agent, { variable: name, value, baseVersion });
      agent = chosen?.agent ?? agent;
      if (chosen !== undefined && chosen.candidate === undefined)
        return { agent, tried, attempt, isDeclined: true };
      if (chosen?.candidate?.variable === name) values = { ...values, [name]: chosen.candidate.value };
    }
    const losses = sampleLosses(sampler, variable, values);
    const against = compareLosses(base, losses);
    tried.push({ values, losses, against });
    if (against.isExact && against.gain > bestGain)
      [position, bestGain] = [{ centre: values, previous: position.centre, attempt: 0 }, against.gain];
  }
  return { agent, tried, attempt };
}

function errorOf({ variance, samples }: Tried["against"]): number {
  return withFewValues(Math.sqrt(variance ?? 0), samples - 1);
}

/** The team's best guess if it has one, and otherwise a point that this agent alone has found to be clearly better. */
function chooseTrial(
  { specs, observations, source, sampler, variable }: Exploring,
  {
    best,
    added,
    isAllowed,
  }: {
    readonly best: Tried | undefined;
    readonly added: readonly Observation[];
    readonly isAllowed: (values: Values) => boolean;
  },
): Values | undefined {
  const own =
    best !== undefined && best.against.gain > Z.promising * errorOf(best.against) ? best.values : undefined;
  if (best?.against.isExact !== false) return own;
  const names = specs.map(({ name }) => name);
  const all = [...observations, ...added].map((one) => ({
    ...one,
    values: Object.fromEntries(names.map((name) => [name, one.values[name] ?? 0])),
  }));
  const guess = recommend(
    { specs, observations: all, current: agreedValues(sampler.view, names), isAllowed },
    source,
  );
  // A step that is taken before the model exists would soon be replaced, at the cost of another trial and probation.
  const isEarly = variable.candidates === undefined && specs.some(isNumeric) && all.length < POINTS_MIN;
  return guess ?? (isEarly ? undefined : own);
}

function hasShifted(before: Sample, after: Sample, isExact: boolean): boolean {
  if (!isExact && after.count < 2) return false;
  const error = Math.sqrt(varianceOf(before) / before.count + varianceOf(after) / after.count);
  return Math.abs(after.mean - before.mean) > Math.max(Z.changed * error, CHANGE_MIN * Math.abs(before.mean));
}

function resultOf(ctx: Context, view: LoopView, { values, against }: Tried): TrialResult {
  const { variable, value, baseVersion } = changesTo(view, values)[0] as TrialChange;
  const size = Math.abs(against.baseLoss) || Math.abs(against.gain) || 1;
  const comparison = { ...scored(against.gain / size, (Z_95 * errorOf(against)) / size), flops: 0 };
  return {
    kind: "trial",
    candidate: { variable, value, baseVersion },
    comparison,
    raisesLearningRate: false,
    opened: localView(ctx).opened,
  };
}

export function onExplored(ctx: Context, before: AgentState, message: Term): AgentState {
  const { exploration, result, wanted } = message as Round;
  const view = loopView(ctx);
  const search = memberOf(before).searches[exploration.study] as Search;
  const idle = withSearch(before, exploration.study, { ...search, isRunning: false });
  const agent = result === null ? idle : reportTrial(ctx, idle, result);
  const behaviour = behaviourOf(ctx, agent.spec.id);
  if (agent.isSuspended || behaviour === "silent") return agent;
  const baseLoss = exploration.observations[0]?.loss.mean ?? 0;
  ctx.observe(levelLog(exploration.study), "now", baseLoss);
  const observations = exploration.observations.map((one, at) => {
    const gain = at === 0 ? undefined : forgedGain(behaviour, { baseLoss, gain: baseLoss - one.loss.mean });
    return gain === undefined ? one : { ...one, loss: { ...one.loss, mean: baseLoss - gain } };
  });
  tellCoordinator(ctx, view, ["exploration", { ...exploration, observations }]);
  if (wanted !== null)
    tellCoordinator(ctx, view, ["request", { by: agent.spec.id, changes: wanted, proposal: null }]);
  return agent;
}
