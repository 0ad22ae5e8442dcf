/**
 * The agents' settings in the config server. An agent reads them before every task, through service discovery; while
 * the server is down it uses its cache, and after the cache has expired the values that the cluster started with.
 *
 * The server also pushes each change, and the agent acts on it without waiting for its next task.
 */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import {
  type ConfigSchema,
  readSettings,
  subscribeToSettings,
  withLiveSettings,
  writeSetting,
} from "#foundation/config/index.ts";
import type { Settings, SettingValue } from "#foundation/service/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import type { AgentSettings, AgentState } from "./agent-state.ts";
import { postponed } from "./core/index.ts";

const PATHS = {
  taskEveryMs: "agents.task_interval_ms",
  trialEveryTasks: "agents.trial_every_tasks",
  replicateEveryTasks: "agents.replicate_every_tasks",
  validateEveryMs: "validation.interval_ms",
  isValidationAdaptive: "validation.adaptive",
} as const satisfies Record<keyof AgentSettings, string>;

export const TASK_INTERVAL_MS = { min: 100, max: 60_000 } as const;
export const TRIAL_EVERY_TASKS = { min: 0, max: 1_000 } as const;

/** Accuracy changes less and less, so the agents lengthen the validation interval step by step. */
const VALIDATION_SCHEDULE = { firstMs: 500, stepMs: 500, stepEveryTasks: 6, lastMs: 10_000 } as const;

/** In larger teams each agent pauses longer, to bound the cost of trials and validations. */
const FULL_PACE_AGENTS = { trials: 10, validations: 40 } as const;

export function initialSettings(
  taskEveryMs: number,
  trialEveryTasks: number,
  ofFeatures?: Partial<AgentSettings>,
): AgentSettings {
  const validateEveryMs = VALIDATION_SCHEDULE.firstMs;
  return {
    taskEveryMs: Math.round(taskEveryMs),
    trialEveryTasks,
    replicateEveryTasks: 3,
    validateEveryMs,
    isValidationAdaptive: true,
    ...ofFeatures,
  };
}

export function settingsSchema(initial: AgentSettings): ConfigSchema {
  const integer = (key: keyof AgentSettings, title: string, range: { min: number; max: number }) =>
    ({ path: PATHS[key], title, type: "integer", initial: Number(initial[key]), ...range }) as const;
  return [
    integer("taskEveryMs", "Time between training tasks", TASK_INTERVAL_MS),
    integer("trialEveryTasks", "Tasks between trials (0: no search)", TRIAL_EVERY_TASKS),
    integer("replicateEveryTasks", "Tasks between replicated checkpoints", { min: 1, max: 1_000 }),
    integer("validateEveryMs", "Time between validations", { min: 100, max: 600_000 }),
    {
      path: PATHS.isValidationAdaptive,
      title: "Agents lengthen the validation interval as training goes on",
      type: "boolean",
      initial: initial.isValidationAdaptive,
    },
  ];
}

export function trialPauseTasks({ trialEveryTasks }: AgentSettings, teamSize: number): number {
  return trialEveryTasks * Math.ceil(teamSize / FULL_PACE_AGENTS.trials);
}

export function validationPauseUs({ validateEveryMs }: AgentSettings, teamSize: number): number {
  const stretchedMs = validateEveryMs * Math.ceil(teamSize / FULL_PACE_AGENTS.validations);
  return 1_000 * Math.max(validateEveryMs, Math.min(stretchedMs, VALIDATION_SCHEDULE.lastMs));
}

export const agentSettingsIn = memoizeByObject(
  (all: Settings) =>
    Object.fromEntries(Object.entries(PATHS).map(([key, path]) => [key, all[path]])) as AgentSettings,
);

export function changedSettings(
  before: AgentSettings,
  after: AgentSettings,
): readonly { readonly path: string; readonly value: SettingValue }[] {
  const keys = Object.keys(PATHS) as (keyof AgentSettings)[];
  return keys
    .filter((key) => before[key] !== after[key])
    .map((key) => ({ path: PATHS[key], value: after[key] }));
}

function withSettings(state: AgentState, settings: AgentSettings): AgentState {
  const { spec } = state;
  const trialEveryTasks = trialPauseTasks(settings, spec.teamSize);
  if (settings === state.settings && trialEveryTasks === spec.config.trialEveryTasks) return state;
  const config = { ...spec.config, trialEveryTasks };
  return { ...state, spec: { ...spec, config }, settings };
}

export function refreshSettings(ctx: Context, state: AgentState): AgentState {
  subscribeToSettings(ctx);
  const [client, read] = readSettings(ctx, state.client);
  const next = withSettings(
    { ...state, client },
    read.ok ? agentSettingsIn(read.value) : state.spec.settings,
  );
  return read.ok ? adaptValidation(ctx, next) : next;
}

/** An agent that starts after a change has missed its push. */
export function followSettings(ctx: Context, state: AgentState): AgentState {
  subscribeToSettings(ctx);
  const [client, read] = readSettings(ctx, state.client);
  return read.ok ? onPushedSettings(ctx, state, read.value) : { ...state, client };
}

/** What was scheduled with the old values is scheduled again. */
export function onPushedSettings(ctx: Context, before: AgentState, all: Settings): AgentState {
  const settings = agentSettingsIn(all);
  const { id: agent } = before.spec;
  for (const change of changedSettings(before.settings, settings))
    record(ctx, "agent.reconfigured", { agent, ...change });
  let state = withSettings({ ...before, client: withLiveSettings(ctx, before.client, all) }, settings);
  if (settings.trialEveryTasks !== before.settings.trialEveryTasks && settings.trialEveryTasks > 0)
    state = postponed(ctx, state, state.trials);
  if (settings.taskEveryMs === before.settings.taskEveryMs) return state;
  // At a random point of the interval, so that the agents of a node do not all want the schedulers at once.
  const delayUs = ctx.drawBetween(`agent:${agent}`, 1, settings.taskEveryMs * 1_000);
  return { ...state, taskTimer: ctx.startTimer(delayUs, ctx.self, "task") };
}

export function scheduleTask(ctx: Context, state: AgentState): AgentState {
  const taskTimer = ctx.startTimer(state.settings.taskEveryMs * 1_000, ctx.self, "task");
  return state.taskTimer === undefined ? state : { ...state, taskTimer };
}

/**
 * The first agent to reach the next step of the schedule writes it for all. That overwrites a proposed
 * `validation.interval_ms`.
 */
function adaptValidation(ctx: Context, state: AgentState): AgentState {
  const { settings, client, learnt } = state;
  const { firstMs, stepMs, stepEveryTasks, lastMs } = VALIDATION_SCHEDULE;
  const dueMs = Math.min(lastMs, firstMs + stepMs * Math.floor(learnt.tasks / stepEveryTasks));
  if (!settings.isValidationAdaptive || dueMs <= settings.validateEveryMs || client.queue.length > 0)
    return state;
  return { ...state, client: writeSetting(ctx, client, PATHS.validateEveryMs, dueMs) };
}
