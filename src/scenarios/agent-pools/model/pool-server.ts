/**
 * The pool manager of a node. It keeps the node's copy of the agreed state, submits commands to the log and enforces the
 * quotas of the local agents. On the Raft leader it also starts and stops agents, and asks the orchestrator for a round
 * on every variable.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { traceBegin } from "#foundation/call-trace/index.ts";
import {
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  type Prepare,
  pollLog,
  submitInOrder,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { childOf } from "#foundation/distributed-supervision/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { ROSTER, recordHotCall, statusOf, type TeamState } from "#mabeam/platform/index.ts";
import { typeOfAgent } from "./agent-types.ts";
import { emitOutcome } from "./events.ts";
import type { Command } from "./machine.ts";
import { type Message, messageIn, type Request, tell, tellSelfAfter } from "./messages.ts";
import { ORCHESTRATOR, POOL_MANAGER, VARIABLE_IDS, type VariableId, WORKLOAD } from "./names.ts";
import { ASYNC_ORCHESTRATION } from "./orchestrator.ts";
import { nextQuotaStep } from "./quota.ts";
import { reconcile } from "./reconcile.ts";
import {
  COPY_ROW,
  type LocalCopy,
  localCopy,
  type PoolMember,
  type WorkloadState,
} from "./workload-state.ts";

const TICK_US = 200_000;
const TICKS_PER_ROUND = 5;
const COMPARISON_LIMIT_US = 45_000_000;
const RETRY_US = 1_000_000;
/** Outlives the manager, so that its successor does not go back to an older state either. */
const INDEX_ROW = "index";

/** A call to the orchestrator that has not been answered yet. */
type Call = {
  readonly ref: Ref;
  readonly variable: VariableId;
  readonly sinceUs: number;
  readonly isBlocking: boolean;
};

type Manager = { readonly serial: number; readonly log: LogClient; readonly calls: readonly Call[] };

export function copyOf(team: TeamState): LocalCopy | undefined {
  const state = (team as TeamState & { readonly [WORKLOAD]?: WorkloadState })[WORKLOAD];
  const members = team.roster.flatMap((member): PoolMember[] => {
    const { agent, index, home, desired } = member;
    const status = statusOf(team, member);
    if (status === "retired" || state?.reserved.includes(agent)) return [];
    const node = childOf(team.placement, agent)?.node ?? home;
    return [{ agent, type: typeOfAgent(index), node, status, isWanted: desired !== "stopped" }];
  });
  return state && { state, members };
}

function* tick(ctx: Context, before: Manager): Blocking<Manager> {
  const serial = before.serial + 1;
  tellSelfAfter(ctx, TICK_US, { is: "tick", serial });
  const manager = onLog(ctx, { ...before, serial }, tickLog(ctx, before.log, preparing(ctx)));
  const polled = yield* pollLog(ctx, manager.log);
  const copy = polled && copyOf(polled.read.state as TeamState);
  if (polled === undefined || copy === undefined || !ctx.tableExists(WORKLOAD)) return manager;
  const { log } = polled;
  ctx.tablePut(WORKLOAD, INDEX_ROW, log.index);
  ctx.tablePut(WORKLOAD, COPY_ROW, copy);
  return log.isLeader ? lead(ctx, { ...manager, log }, copy) : { ...manager, log };
}

function lead(ctx: Context, before: Manager, copy: LocalCopy): Manager {
  let manager = before;
  for (const step of reconcile(copy, ctx.now())) {
    const command = [step.verb === "hold" ? WORKLOAD : ROSTER, step];
    manager = { ...manager, log: submitOnce(ctx, manager.log, command, step.agent) };
  }
  const { comparison } = copy.state;
  if (comparison === null) {
    if (manager.serial % TICKS_PER_ROUND !== 0) return manager;
    return VARIABLE_IDS.reduce((next, variable) => coordinate(ctx, next, variable), manager);
  }
  if (ctx.now() - comparison.sinceUs < COMPARISON_LIMIT_US) return manager;
  return submit(ctx, manager, { verb: "compared", sinceUs: comparison.sinceUs, results: [] }, "comparison");
}

function submit(ctx: Context, manager: Manager, command: Command, key: string): Manager {
  return { ...manager, log: submitOnce(ctx, manager.log, [WORKLOAD, command], key) };
}

/** The calls for different variables are made side by side, so they queue at an orchestrator that blocks. */
function coordinate(ctx: Context, manager: Manager, variable: VariableId): Manager {
  const orchestrator = ctx.whereis(ORCHESTRATOR);
  if (orchestrator === undefined || manager.calls.some((call) => call.variable === variable)) return manager;
  traceBegin(ctx, ASYNC_ORCHESTRATION, variable);
  const ref = ctx.request(orchestrator, "$gen_call", ["coordinate", variable]);
  const call = { ref, variable, sinceUs: ctx.now(), isBlocking: isFlagOff(ctx, ASYNC_ORCHESTRATION) };
  return { ...manager, calls: [...manager.calls, call] };
}

function handle(ctx: Context, manager: Manager, message: Message): Manager {
  switch (message.is) {
    case "submit": {
      const { command } = message;
      if (command.verb === "adapt") return submit(ctx, manager, command, command.change.variable);
      return onLog(ctx, manager, submitInOrder(ctx, manager.log, [WORKLOAD, command], preparing(ctx)));
    }
    case "report": {
      const state = localCopy(ctx)?.state;
      const step = state && nextQuotaStep(ctx, state, message.report);
      return step === undefined ? manager : submit(ctx, manager, step, `quota of ${step.agent}`);
    }
    default:
      return manager;
  }
}

function preparing(ctx: Context): Prepare {
  return ({ message }) => {
    const request = message as Request;
    if (request.verb === "policy" && !isMember(ctx, request.agent))
      return { refusal: `there is no agent ${request.agent}` };
    const command = request.verb === "compare" ? { ...request, node: ctx.node, sinceUs: ctx.now() } : request;
    return { command: [WORKLOAD, command] };
  };
}

function onLog(ctx: Context, manager: Manager, { log, answers }: LogStep): Manager {
  for (const answered of answers) emitOutcome(ctx, answered);
  return { ...manager, log };
}

/** True also while this node has not read the roster yet. */
function isMember(ctx: Context, name: string): boolean {
  const members = localCopy(ctx)?.members ?? [];
  return members.length === 0 || members.some(({ agent }) => agent === name);
}

function onAnswer(ctx: Context, manager: Manager, term: Term): Manager {
  const step = handleLogMessage(ctx, manager.log, term, preparing(ctx));
  if (step !== undefined) return onLog(ctx, manager, step);
  const call = manager.calls.find(
    ({ ref }) => isTagged(term, ref) || (isTagged(term, "DOWN") && term[1] === ref),
  );
  if (call === undefined) return manager;
  recordHotCall(ctx, ASYNC_ORCHESTRATION, call.isBlocking, ctx.now() - call.sinceUs);
  return { ...manager, calls: manager.calls.filter((other) => other !== call) };
}

export const poolManagerModule: Module = defineServer<Manager>(POOL_MANAGER, {
  init(ctx: Context) {
    tell(ctx, ctx.self, { is: "tick", serial: 0 });
    const index = ctx.tableExists(WORKLOAD) ? Number(ctx.tableGet(WORKLOAD, INDEX_ROW) ?? 0) : 0;
    const log = { ...openLog(ctx, POOL_MANAGER, { retryUs: RETRY_US }), index };
    return started({ serial: 0, log, calls: [] });
  },
  handleCast: (_ctx: Context, _request: Term, manager) => noreply(manager),
  handleInfo(ctx, term, manager) {
    const message = messageIn(term);
    if (message?.is === "tick" && message.serial === manager.serial)
      return noreply(manager, { continue: "tick" });
    return noreply(message === undefined ? onAnswer(ctx, manager, term) : handle(ctx, manager, message));
  },
  *handleContinue(ctx: Context, _step: Term, manager: Manager) {
    return noreply(yield* tick(ctx, manager));
  },
});
