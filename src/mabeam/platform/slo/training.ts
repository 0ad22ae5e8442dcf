/**
 * The platform's own objectives. Agents note their tasks and scores in a table of their node, which its SLO monitor samples.
 * One event is one agent at one sample, so neither objective depends on how often agents train or validate.
 */

import type { Context, Pid } from "#beam/kernel/index.ts";
import type { AgentState } from "../../agents/agent-state.ts";
import { getOriginalDataset, listAgents, optionsOf } from "../../agents/core/index.ts";
import { roleOf } from "../../agents/role.ts";
import type { ServiceLevelObjective } from "./objective.ts";
import type { Outcomes } from "./report.ts";

export const TRAINING_OBJECTIVES: readonly ServiceLevelObjective[] = [
  {
    id: "training_progress",
    title: "Training progress",
    goal: "Agents have no overdue training task",
    target: 0.95,
  },
  {
    id: "accuracy",
    title: "Accuracy",
    goal: "Agents' validation scores are close to their best",
    target: 0.85,
    judgesModel: true,
  },
];

const TABLE = "training_watch";

/** Seeded bug: a task is never overdue. */
const NEVER_OVERDUE = "slo_tasks_never_overdue";
/** Seeded bug: a score is compared with itself. */
const FORGETS_BEST = "slo_forgets_best_score";

/** A task may take this long, plus twice the processor time of the agent's queued work. */
const TASK_SLACK_US = 500_000;
/** For an agent to get its first examples and the agreed values. */
const INPUTS_US = 3_000_000;
const MIN_SCORE_TOLERANCE = 0.1;
/** A training loss above twice the validation loss plus this is no noise of a small batch. */
const LOSS_JUMP = 0.5;

type Row = {
  readonly pid: Pid;
  /** When the task that is due becomes overdue; null if none is. */
  readonly deadlineUs: number | null;
  readonly bestScore: number | null;
  readonly hasDropped: boolean;
};

/** To be called in the `init` of the root supervisor. Without the table nothing is watched. */
export function installTrainingWatch(ctx: Context): void {
  ctx.tableNew(TABLE, { access: "public" });
}

/** The best score outlasts a restart of the agent, and its deadline does not. */
function rowOf(ctx: Context, { spec }: AgentState): Row {
  const row = ctx.tableGet(TABLE, spec.id) as Row | undefined;
  if (row?.pid === ctx.self) return row;
  return { bestScore: null, hasDropped: false, ...row, pid: ctx.self, deadlineUs: null };
}

/** After the task timer. An agent that is suspended, or that a role holds back or trains itself, owes no task. */
export function noteTaskDue(ctx: Context, before: AgentState, after: AgentState): void {
  if (!ctx.tableExists(TABLE) || before.training !== null) return;
  const row = rowOf(ctx, after);
  const intervalUs = after.settings.taskEveryMs * 1_000;
  const workUs = after.jobs.reduce((sum, { leftUs }) => sum + leftUs, 0);
  const lacksInputs = after.data.tasks === 0 || optionsOf(after) === undefined;
  let deadlineUs: number | null = null;
  if (after.training !== null) deadlineUs = ctx.now() + Math.max(intervalUs, TASK_SLACK_US + 2 * workUs);
  else if (lacksInputs && !after.isSuspended && !roleOf(ctx).ownsModel)
    deadlineUs = row.deadlineUs ?? ctx.now() + intervalUs + INPUTS_US;
  ctx.tablePut(TABLE, after.spec.id, { ...row, deadlineUs });
}

/** After any other message, which may have ended a task or brought a new score. */
export function noteLearning(ctx: Context, before: AgentState, after: AgentState): void {
  const isTaskOver = before.training !== null && after.training === null;
  const isValidated =
    after.learnt.lastAccuracy !== before.learnt.lastAccuracy || after.validatedUs !== before.validatedUs;
  if (!(isTaskOver || isValidated) || !ctx.tableExists(TABLE)) return;
  const row = rowOf(ctx, after);
  ctx.tablePut(TABLE, after.spec.id, {
    ...row,
    ...(isTaskOver && { deadlineUs: null }),
    ...(isValidated && judgeScore(ctx, after, row.bestScore)),
  });
}

/** The control's score counts as a best one too, because it moves with the agent to a node that has no row of it. */
function judgeScore(ctx: Context, { spec, learnt }: AgentState, best: number | null): Partial<Row> {
  const { lastAccuracy: score, controlAccuracy } = learnt;
  if (score === null) return {};
  // R² has no lower bound, and below 0 every model is useless alike.
  const [own, control] = [Math.max(0, score), controlAccuracy ?? 0];
  const bestScore = ctx.hasDefect(FORGETS_BEST) ? own : Math.max(own, control, best ?? 0);
  return { bestScore, hasDropped: bestScore - own > scoreTolerance(ctx, spec.config.heldOut) };
}

/** Three standard errors of a proportion at their largest, so that a few validation rows raise no false alert. */
export function scoreTolerance(where: Pick<Context, "code">, dataset: string): number {
  return Math.max(MIN_SCORE_TOLERANCE, 1.5 / Math.sqrt(getOriginalDataset(where, dataset).rows));
}

/** Whether the last score is bad, or the training loss has jumped since. The agent then validates sooner. */
export function isScoreInDoubt(ctx: Context, state: AgentState): boolean {
  if (!ctx.tableExists(TABLE)) return false;
  const { lastLoss, validationLoss } = state.learnt;
  const hasJumped = lastLoss === null || lastLoss > 2 * (validationLoss ?? lastLoss) + LOSS_JUMP;
  return hasJumped || rowOf(ctx, state).hasDropped;
}

/** By objective. Agents that do not run are the health monitor's concern. */
export function sampleTraining(ctx: Context): Readonly<Record<string, Outcomes>> {
  const rows = listAgents(ctx).flatMap(({ spec, pid }) => {
    const row = ctx.tableGet(TABLE, spec.id) as Row | undefined;
    return row !== undefined && row.pid === pid ? [row] : [];
  });
  const isOverdue = ({ deadlineUs }: Row): boolean =>
    deadlineUs !== null && ctx.now() > deadlineUs && !ctx.hasDefect(NEVER_OVERDUE);
  const outcomes = (bad: number): Outcomes => ({ good: rows.length - bad, bad });
  return {
    training_progress: outcomes(rows.filter(isOverdue).length),
    accuracy: outcomes(rows.filter(({ hasDropped }) => hasDropped).length),
  };
}
