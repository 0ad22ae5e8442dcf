/**
 * The orchestrator of a node. The call `["coordinate", variable]` runs one round: the variable's coordination function, then
 * its adaptation function, and a compare-and-set on the log if the advice is a new value.
 *
 * With `async_orchestration` the round runs in a supervised task and the call returns at once. Without it the round runs
 * in the handler, and every other caller waits.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  emit,
  formatTerm,
  isTagged,
  type Module,
  type Term,
} from "#beam/kernel/index.ts";
import {
  defineServer,
  noreply,
  reply,
  sameTerm,
  started,
  type Task,
  taskSupervisor,
} from "#beam/otp/index.ts";
import { traceEnd } from "#foundation/call-trace/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import type { OrchestrationError } from "./coordination.ts";
import { tell } from "./messages.ts";
import {
  IGNORES_COOLDOWN,
  inWords,
  ORCHESTRATOR,
  POOL_MANAGER,
  VARIABLE_IDS,
  type VariableId,
} from "./names.ts";
import { type Advice, VARIABLES } from "./variables.ts";
import { type LocalCopy, localCopy } from "./workload-state.ts";

export const ASYNC_ORCHESTRATION = "async_orchestration";
export const ORCHESTRATOR_TASKS = "orchestrator_tasks";

/** Seeded bug: every round is refused as already running. */
const REFUSES_ROUNDS = "orchestrator_refuses_rounds";

const ROUND_LIMIT_US = 2_000_000;

type Outcome = Result<Advice, OrchestrationError>;
export type Round = { readonly endedUs: number; readonly outcome: Outcome };

export type Orchestrator = {
  /** `version` is that of the variable when the round began. */
  readonly running: readonly {
    readonly variable: VariableId;
    readonly version: number;
    readonly task: Task;
  }[];
  readonly lastRounds: { readonly [Id in VariableId]?: Round };
};

function* runRound(ctx: Context, variable: VariableId, copy: LocalCopy): Blocking<Outcome> {
  const { coordinate, adapt } = VARIABLES[variable];
  const measured = yield* coordinate(ctx, copy);
  if (!measured.ok) return measured;
  const advice = adapt(ctx, measured.value, copy);
  return advice.ok ? advice : err({ error: "adaptation_failed", detail: advice.error } as const);
}

function conclude(
  ctx: Context,
  server: Orchestrator,
  { variable, version }: { readonly variable: VariableId; readonly version: number },
  outcome: Outcome,
): Orchestrator {
  const last = server.lastRounds[variable]?.outcome;
  // A round that has measured but finds too little to advise on has still done its work.
  if (outcome.ok || outcome.error.error === "adaptation_failed") traceEnd(ctx, ASYNC_ORCHESTRATION, variable);
  if (outcome.ok) propose(ctx, variable, version, outcome.value);
  else if (last?.ok !== false || last.error.error !== outcome.error.error)
    emit(ctx, "orchestration.failed", { variable: inWords(variable), ...outcome.error });
  return {
    running: server.running.filter((round) => round.variable !== variable),
    lastRounds: { ...server.lastRounds, [variable]: { endedUs: ctx.now(), outcome } },
  };
}

function propose(ctx: Context, variable: VariableId, version: number, { value, reason }: Advice): void {
  const state = localCopy(ctx)?.state;
  const current = state?.variables[variable];
  if (
    state === undefined ||
    current?.version !== version ||
    current.isPinned ||
    sameTerm(current.value, value)
  )
    return;
  const atUs = ctx.now();
  if (atUs - current.changedUs < state.settings.cooldownMs * 1_000 && !ctx.hasDefect(IGNORES_COOLDOWN))
    return;
  const change = { variable, value, version, reason, atUs };
  tell(ctx, { name: POOL_MANAGER, node: ctx.node }, { is: "submit", command: { verb: "adapt", change } });
}

function* handleCall(ctx: Context, request: Term, _from: unknown, server: Orchestrator) {
  const refuse = (error: OrchestrationError["error"], detail: string) =>
    reply(err({ error, detail }), server);
  const variable = VARIABLE_IDS.find((id) => isTagged(request, "coordinate") && request[1] === id);
  const copy = localCopy(ctx);
  if (variable === undefined || copy === undefined)
    return refuse("variable_not_found", `the variables are ${VARIABLE_IDS.join(", ")}`);
  if (server.running.some((round) => round.variable === variable) || ctx.hasDefect(REFUSES_ROUNDS))
    return refuse("already_running", `a round on ${variable} is under way`);
  const round = { variable, version: copy.state.variables[variable].version };
  if (isFlagOff(ctx, ASYNC_ORCHESTRATION)) {
    const outcome = yield* runRound(ctx, variable, copy);
    return reply(outcome, conclude(ctx, server, round, outcome));
  }
  const work = [ORCHESTRATOR, "run_round", [variable, copy]] as const;
  const task = yield* taskSupervisor.asyncNolink(ctx, ORCHESTRATOR_TASKS, work, {
    label: `${variable} round`,
  });
  ctx.sendAfter(ROUND_LIMIT_US, ctx.self, ["deadline", task.ref]);
  return reply(ok("started"), { ...server, running: [...server.running, { ...round, task }] });
}

function handleInfo(ctx: Context, message: Term, server: Orchestrator): Orchestrator {
  const [tag, subject, , , reason] = Array.isArray(message) ? (message as readonly Term[]) : [];
  const round = server.running.find(({ task }) => task.ref === tag || task.ref === subject);
  if (round === undefined) return server;
  ctx.demonitor(round.task.ref, { flush: true });
  const fail = (error: OrchestrationError["error"], detail: string) =>
    conclude(ctx, server, round, err({ error, detail }));
  if (tag === "DOWN") return fail("coordination_exception", `the task ended with ${formatTerm(reason)}`);
  if (tag !== "deadline") return conclude(ctx, server, round, subject as Outcome);
  ctx.exit(round.task.pid, "kill");
  return fail("timeout", `no result within ${ROUND_LIMIT_US / 1_000_000} s`);
}

export const orchestratorModule: Module = {
  ...defineServer<Orchestrator>(ORCHESTRATOR, {
    init: () => started({ running: [], lastRounds: {} }),
    handleCall,
    handleCast: (_ctx: Context, _request: Term, server) => noreply(server),
    handleInfo: (ctx, message, server) => noreply(handleInfo(ctx, message, server)),
  }),
  functions: { run_round: runRound as never },
};
