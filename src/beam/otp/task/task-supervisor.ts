/**
 * Elixir's Task.Supervisor: a dynamic supervisor whose children are tasks.
 *
 * `async` links the task to the caller; `asyncNolink` does not, so a crash cannot kill the caller. Both start temporary
 * children. `startChild` is for fire-and-forget work.
 */

import {
  type Blocking,
  type Context,
  error,
  type Mfa,
  type Module,
  type Pid,
  type Term,
} from "../../kernel/index.ts";
import { defineAdaptable } from "../gen-server/adaptable.ts";
import type { ServerName } from "../gen-server/server-name.ts";
import type { StartResult } from "../gen-server/server-results.ts";
import { checkChildSpec } from "../supervisor/child-check.ts";
import type { ChildSpec, RestartType, Shutdown } from "../supervisor/child-spec.ts";
import {
  type DynamicOptions,
  dynamicCallbacks,
  dynamicSupervisor,
  startChecked,
  startKind,
} from "../supervisor/dynamic-supervisor.ts";
import type { SupervisorState } from "../supervisor/supervisor-state.ts";
import { checkWork, handWork, TASK, type Task } from "./task.ts";

const TASK_SUPERVISOR = "task_supervisor";

export type TaskOptions = {
  readonly restart?: RestartType;
  readonly shutdown?: Shutdown;
  /** Text that names the process in views. */
  readonly label?: string;
};

function startTaskSupervisor(
  ctx: Context,
  options: Omit<DynamicOptions, "extraArguments" | "strategy"> = {},
): Blocking<StartResult> {
  // Elixir's Task.Supervisor does not read these two.
  const { extraArguments: _extra, strategy: _strategy, ...own }: DynamicOptions = options;
  return startKind(ctx, TASK_SUPERVISOR, own);
}

export const taskSupervisorModule: Module = {
  ...defineAdaptable<SupervisorState>(TASK_SUPERVISOR, dynamicCallbacks),
  functions: { start_link: startTaskSupervisor as never },
};

function specOf(fn: string, args: readonly Term[], options: TaskOptions): ChildSpec {
  const { restart = "temporary", shutdown = 5000, label = TASK } = options;
  return { id: label, start: [TASK, "start_link", [fn, args, label]], restart, shutdown };
}

/** Task.Supervisor.start_child: `["ok", pid]` or `["error", "max_children"]`. */
function startTaskChild(
  ctx: Context,
  sup: ServerName,
  work: Mfa,
  options: TaskOptions = {},
): Blocking<StartResult> {
  checkWork(work);
  return startChecked(ctx, sup, checkChildSpec(specOf("run", [work], options), undefined));
}

/** Raises an error when the supervisor takes no more tasks, as Elixir does. */
function* startAsync(ctx: Context, sup: ServerName, work: Mfa, options: TaskOptions): Blocking<Pid> {
  checkWork(work);
  const spec = specOf("reply", [ctx.self, true], { ...options, restart: "temporary" });
  const checked = checkChildSpec(spec, undefined);
  if (!checked.ok) error(["argument_error", checked.error]);
  const result = yield* startChecked(ctx, sup, checked);
  if (result === "ignore" || result[0] === "error") error(["runtime_error", "max_children"]);
  return result[1];
}

function* asyncLinked(ctx: Context, sup: ServerName, work: Mfa, options: TaskOptions = {}): Blocking<Task> {
  const pid = yield* startAsync(ctx, sup, work, options);
  ctx.link(pid);
  return handWork(ctx, pid, work);
}

function* asyncNolink(ctx: Context, sup: ServerName, work: Mfa, options: TaskOptions = {}): Blocking<Task> {
  return handWork(ctx, yield* startAsync(ctx, sup, work, options), work);
}

export const taskSupervisor = {
  startLink: startTaskSupervisor,
  async: asyncLinked,
  asyncNolink,
  startChild: startTaskChild,
  terminateChild: dynamicSupervisor.terminateChild,
  *children(ctx: Context, sup: ServerName): Blocking<readonly Pid[]> {
    const rows = yield* dynamicSupervisor.whichChildren(ctx, sup);
    return rows.map((row) => row[1]).filter((pid): pid is Pid => typeof pid === "object");
  },
} as const;
