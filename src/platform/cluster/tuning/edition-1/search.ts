/**
 * Edition 1's search on features' variables. At each task interval an agent may begin a round of a few trials on one of them. It
 * proposes the first candidate that it measures to be better by more than chance, and the team decides.
 *
 * It counts intervals instead of finished tasks, so that it goes on while a role keeps the agent from training.
 */

import { createPrng } from "../../../../engine/base/index.ts";
import type { Context } from "../../../../engine/kernel/index.ts";
import { localView, proposeAsync } from "../../../mabeam/coordination/index.ts";
import {
  changeOf,
  checkValue,
  isUndecidedOrPending,
  type Variable,
  type VariablesState,
  type VariableValue,
  variableOf,
} from "../../../mabeam/variables/index.ts";
import { FEATURE_VARIABLES, type FeatureVariable } from "../../../tuning/model/index.ts";
import { stepFrom } from "../../../tuning/search/index.ts";
import type { AgentState, SearchProgress, TrialResult } from "../../model/agent-state.ts";
import { queueJob } from "../../model/jobs.ts";
import { roleOf } from "../../model/role.ts";
import { isWorthProposing, reportTrial } from "../../model/search.ts";
import { trialPauseTasks } from "../../model/settings.ts";
import { compareByMeasure, contextOf } from "../compare.ts";
import { observeSoloTrial } from "../evidence-log.ts";

/** The agent's message to itself, `[NEXT_TRIAL, variable]`, while a round has trials left. */
export const NEXT_TRIAL = "next_variable_trial";

const ROUND_TRIALS = 4;
/** After every so many rounds on one version the pause grows, up to `PATIENCE_MAX` times its length. */
const ROUNDS_PER_PATIENCE = 6;
const PATIENCE_MAX = 4;
/** Candidates that a validator refuses cost no virtual time, so their number needs a limit. */
const SKIPS_MAX = 48;

/** Called at each task interval. */
export function searchVariables(ctx: Context, before: AgentState): AgentState {
  let agent = before;
  for (const { definition, spec, measure } of FEATURE_VARIABLES.valuesIn(ctx)) {
    const { trialEveryTasks = agent.settings.trialEveryTasks } = definition;
    if (measure === undefined || trialEveryTasks === 0 || spec.writers?.includes("agent") === false) continue;
    const variable = changeable(localView(ctx), spec.name);
    if (variable === undefined || agent.isSuspended || isTrying(agent, spec.name)) continue;
    const progress = progressOn(agent, variable);
    const patience = Math.min(PATIENCE_MAX, 1 + Math.floor(progress.rounds / ROUNDS_PER_PATIENCE));
    const pause = trialPauseTasks({ ...agent.settings, trialEveryTasks }, agent.spec.teamSize) * patience;
    if (ctx.drawBetween(`tuning:${agent.spec.id}`, 1, pause) !== 1) continue;
    const round = { ...progress, rounds: progress.rounds + 1, left: ROUND_TRIALS };
    agent = tryNext(ctx, withProgress(agent, spec.name, round), spec.name);
  }
  return agent;
}

/** Begins the next trial of the round, if it has one. */
export function tryNext(ctx: Context, before: AgentState, name: string): AgentState {
  const view = localView(ctx);
  const variable = changeable(view, name);
  const own = FEATURE_VARIABLES.valuesIn(ctx).find(({ spec }) => spec.name === name);
  if (variable === undefined || own === undefined || before.isSuspended) return before;
  const progress = progressOn(before, variable);
  if (progress.left === 0 || isTrying(before, name)) return before;
  const { value, attempt, count } = nextCandidate(ctx, before, own, variable);
  const left = Math.min(progress.left, count) - 1;
  const advanced = withProgress(before, name, { ...progress, attempt, left: Math.max(0, left) });
  if (value === undefined) return advanced;
  const wanted = { variable: name, value, baseVersion: variable.version };
  const chosen = roleOf(ctx).beforeTrial?.(ctx, advanced, wanted);
  const { agent, candidate } = chosen ?? { agent: advanced, candidate: wanted };
  if (candidate === undefined) return agent;
  const comparison = compareByMeasure(ctx, agent, own, [{ ...candidate, baseValue: variable.value }]);
  const result = { candidate, comparison, raisesLearningRate: false, opened: view.opened };
  return queueJob(ctx, agent, comparison.flops, {
    kind: "variable_trial",
    trial: { kind: "trial", ...result },
  });
}

export function finishVariableTrial(ctx: Context, before: AgentState, result: TrialResult): AgentState {
  const agent = reportTrial(ctx, before, result);
  observeSoloTrial(ctx, agent.spec.id, result);
  const { candidate, comparison } = result;
  const isCurrent = changeable(localView(ctx), candidate.variable)?.version === candidate.baseVersion;
  if (agent.isSuspended || !isCurrent) return agent;
  if (isWorthProposing(comparison)) proposeAsync(ctx, { changes: [candidate], proposer: agent.spec.id });
  else ctx.send(ctx.self, [NEXT_TRIAL, candidate.variable]);
  return agent;
}

/** Undefined while the variable is frozen or being voted on. */
function changeable(view: VariablesState, name: string): Variable | undefined {
  const variable = variableOf(view, name);
  const isBusy = view.proposals.some((one) => isUndecidedOrPending(one.state) && changeOf(one, name));
  return isBusy || variable?.isFrozen !== false ? undefined : variable;
}

function isTrying({ jobs }: AgentState, name: string): boolean {
  return jobs.some(
    ({ result }) => result.kind === "variable_trial" && result.trial.candidate.variable === name,
  );
}

function progressOn({ searches }: AgentState, { spec, version }: Variable): SearchProgress {
  const known = searches?.[spec.name];
  return known?.version === version ? known : { version, attempt: 0, rounds: 0, left: 0 };
}

function withProgress(agent: AgentState, name: string, progress: SearchProgress): AgentState {
  return { ...agent, searches: { ...agent.searches, [name]: progress } };
}

/** `count` is the number of candidates that there are, and `attempt` the agent's next. */
function nextCandidate(
  ctx: Context,
  agent: AgentState,
  { spec, candidates, validate }: FeatureVariable,
  variable: Variable,
): { readonly value?: VariableValue; readonly attempt: number; readonly count: number } {
  const prng = createPrng("candidates", ctx.draw(`tuning:${agent.spec.id}`));
  const random = (): number => prng.nextUnit();
  const { attempt: first } = progressOn(agent, variable);
  const isAllowed = (value: VariableValue): boolean =>
    value !== variable.value && checkValue(spec, value, validate).ok;
  if (candidates === undefined && (spec.type === "float" || spec.type === "integer")) {
    const from = { value: Number(variable.value), previous: variable.history.at(-2)?.value as number };
    for (let attempt = first; attempt < first + SKIPS_MAX; attempt++) {
      const value = stepFrom(spec, { ...from, attempt, jitter: random() });
      if (isAllowed(value)) return { value, attempt: attempt + 1, count: ROUND_TRIALS };
    }
    return { attempt: first, count: 0 };
  }
  const builtIn = spec.type === "categorical" ? spec.choices : spec.type === "boolean" ? [true, false] : [];
  const list = (candidates?.(variable.value, contextOf(ctx, agent, random)) ?? builtIn).filter(isAllowed);
  // Each agent begins elsewhere in the list, so that the team covers a long one sooner.
  const value = list[(agent.spec.index * ROUND_TRIALS + first) % list.length];
  return { ...(value !== undefined && { value }), attempt: first + 1, count: list.length };
}
