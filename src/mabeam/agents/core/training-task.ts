/**
 * The end of an agent's training task. The arithmetic is done when the task begins, and its outcome counts when the virtual time
 * that it takes has passed. An agent that is killed in between has lost the task.
 */

import type { Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { saveAgent } from "./agent-states.ts";
import { type LearnerState, optionsOf } from "./learner-state.ts";

/** Commits the task's result, and asks for a trial if one is due. */
export function endTask<S extends LearnerState>(ctx: Context, state: S): S {
  const { training, spec, incarnation } = state;
  if (training === null) return state;
  const { config, id: agent } = spec;
  const tasks = state.learnt.tasks + 1;
  const trained = training.diverged ? 0 : config.stepsPerTask;
  const lastLoss = training.diverged ? null : training.lossMean;
  const learnt = {
    ...state.learnt,
    incarnation,
    model: training.model,
    cursor: training.cursor,
    steps: state.learnt.steps + trained,
    tasks,
    lastLoss,
  };
  const learningRate = optionsOf(state)?.learningRate ?? 0;
  record(ctx, "agent.task_finished", { agent, tasks, steps: learnt.steps, loss: lastLoss, learningRate });
  if (training.diverged) record(ctx, "agent.diverged", { agent, learningRate, step: training.step });
  saveAgent(ctx, learnt);
  if (config.trialEveryTasks > 0 && tasks >= state.trials.dueTask) ctx.send(ctx.self, "trial");
  return { ...state, learnt, training: null };
}
