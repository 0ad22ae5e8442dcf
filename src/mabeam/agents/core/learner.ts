/**
 * The learning agent: a gen_server that trains, gossips, votes and proposes.
 *
 * Handlers never wait. Work takes virtual time on a scheduler of the node; while it does, messages queue up.
 *
 * Invariants
 * - The agent trains only with versions it has applied; applied versions never go back.
 * - What it has learnt is in the agent state store after every task, so its process may die at any time.
 * - It is in the process registry of its node from before it is ready until it ends.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import {
  call,
  cast,
  defineServer,
  type InitResult,
  type NoreplyResult,
  noreply,
  started,
  stopInit,
} from "#beam/otp/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { type AgentHealth, type AgentJoin, type AppliedValue, VARIABLES } from "../../coordination/index.ts";
import { KEEPS_OLD_VERSION, type Proposal } from "../../variables/index.ts";
import { AGENT_DIRECTORY } from "./agent-directory.ts";
import type { AgentSpec } from "./agent-spec.ts";
import { AGENT_STATES, type Restored, type SavedAgent, saveAgent } from "./agent-states.ts";
import { endTurn } from "./experiment-turn.ts";
import { answerPeer, takeModel } from "./gossip.ts";
import { type LearnerState, newLearnt, type Watch } from "./learner-state.ts";
import { enrol, stayEnrolled } from "./presence.ts";
import { beginTask, endTask, measure } from "./training-task.ts";
import { beginTrial, postponed, tryCandidate } from "./trials.ts";
import { evaluateProposal } from "./voting.ts";

/** Name of the module. */
export const LEARNER = "learner";

function* init(ctx: Context, spec: AgentSpec): Blocking<InitResult<LearnerState>> {
  const entered = yield* enter(ctx, spec);
  if (!entered.ok) return stopInit(entered.error);
  const { incarnation, restored } = entered.value;
  const learnt =
    restored === undefined ? newLearnt(ctx, spec, incarnation) : { ...restored.saved, incarnation };
  if (restored !== undefined) {
    const { tasks, steps } = learnt;
    record(ctx, "agent.restored", { agent: spec.id, tasks, steps, incarnation, from: restored.from });
  }
  return started(joinCluster(ctx, spec, learnt));
}

interface Entered {
  readonly incarnation: number;
  /** What this node's store has of the agent. */
  readonly restored: Restored | undefined;
}

/** First half of a learner's start: enters the directory and the registry, and loads the saved state. */
export function* enter(ctx: Context, spec: AgentSpec): Blocking<Result<Entered, Term>> {
  ctx.trapExit(true);
  const incarnation = (yield* call(ctx, AGENT_DIRECTORY, ["enter", spec, ctx.self])) as number | null;
  if (incarnation === null) return err("disk_refused");
  const enrolled = yield* enrol(ctx, spec, incarnation);
  if (!enrolled.ok && enrolled.error[0] === "already_registered") return err(enrolled.error as Term);
  const restored = (yield* call(ctx, AGENT_STATES, ["load", spec.id])) as Restored | undefined;
  return ok({ incarnation, restored });
}

/** Second half: joins the variables server and starts the task timer. */
export function joinCluster(ctx: Context, spec: AgentSpec, learnt: SavedAgent): LearnerState {
  const { id: agent, weight, config } = spec;
  const { incarnation } = learnt;
  const applied = Object.fromEntries(
    Object.values(learnt.applied).map(({ variable, version }) => [variable, version]),
  );
  const join: AgentJoin = { agent, incarnation, weight, pid: ctx.self, applied };
  cast(ctx, VARIABLES, ["join", join]);
  cast(ctx, AGENT_DIRECTORY, ["running", agent, ctx.self]);
  // Agents begin at different moments, so that they do not all want the scheduler at once.
  ctx.startTimer(ctx.drawBetween(`agent:${agent}`, 1, config.taskEveryUs), ctx.self, "task");
  const state: LearnerState = {
    spec,
    incarnation,
    learnt,
    isSuspended: false,
    isHeld: false,
    training: null,
    gossip: null,
    votes: [],
    trials: { factor: 0, failures: 0, dueTask: 0 },
    recentLoss: null,
    watch: null,
  };
  return postponed(ctx, state, state.trials);
}

function handleInfo(ctx: Context, message: Term, state: LearnerState): NoreplyResult<LearnerState> {
  switch (message) {
    case "task_done":
      return noreply(reportHealth(ctx, endTask(ctx, state)));
    case "measure":
      return noreply(measure(ctx, state));
    case "trial":
      return noreply(beginTrial(ctx, state));
    case "suspend":
    case "resume":
      return noreply({ ...state, isSuspended: message === "suspend" });
    default:
  }
  if (isTagged(message, "timeout")) {
    ctx.startTimer(state.spec.config.taskEveryUs, ctx.self, "task");
    stayEnrolled(ctx, state);
    return noreply(beginTask(ctx, state));
  }
  if (isTagged(message, "trial")) return noreply(heardOfTurn(ctx, state, message));
  if (isTagged(message, VARIABLES)) {
    const [, kind, body] = message;
    if (kind === "evaluate") return noreply(evaluateProposal(ctx, state, body as Proposal));
    if (kind === "hold") return noreply({ ...state, isHeld: body === true });
    return noreply(applyVersions(ctx, state, body as unknown as readonly AppliedValue[]));
  }
  if (isTagged(message, "gossip")) {
    const [, kind, ...body] = message;
    if (kind === "model") return noreply(takeModel(state, body));
    answerPeer(ctx, state, body[0] as Pid, body[1]);
  }
  return noreply(state);
}

/** Handles a granted or refused turn to experiment, or the end of the experiment's virtual time. */
function heardOfTurn(ctx: Context, state: LearnerState, [, kind, holder]: readonly Term[]): LearnerState {
  if (kind === "refused") return postponed(ctx, state, state.trials);
  if (kind === "over") {
    endTurn(ctx, holder);
    return state;
  }
  ctx.send(ctx.self, ["trial", "over", holder]);
  return tryCandidate(ctx, state);
}

/** Switches to the versions atomically and acknowledges them. Versions that are not newer are only acknowledged again. */
export function applyVersions<S extends LearnerState>(
  ctx: Context,
  state: S,
  values: readonly AppliedValue[],
): S {
  const { spec, incarnation, learnt } = state;
  const { id: agent } = spec;
  const isKept = (version: number): boolean => version > 1 && ctx.hasDefect(KEEPS_OLD_VERSION);
  const applied = { ...learnt.applied };
  const newer: AppliedValue[] = [];
  for (const value of values) {
    const { variable, version, token } = value;
    if (version <= (applied[variable]?.version ?? 0) || isKept(version)) continue;
    applied[variable] = value;
    newer.push(value);
    record(ctx, "agent.applied", { agent, variable, version, value: value.value, token });
  }
  const versions = Object.fromEntries(values.map(({ variable, version }) => [variable, version]));
  cast(ctx, VARIABLES, ["applied", { agent, incarnation, versions }]);
  if (newer.length === 0) return state;
  const next = { ...learnt, incarnation, applied };
  // The save is durable, so that a node crash after the sync does not take the agent back to older tokens.
  saveAgent(ctx, next, true);
  const switched = { ...state, learnt: next, watch: watchOver(state, newer) };
  // The search starts afresh from the new version, after the agent has trained with it for a while.
  return postponed(ctx, switched, { ...state.trials, failures: 0 });
}

function terminate(ctx: Context, _reason: Term, state: LearnerState): void {
  saveAgent(ctx, state.learnt, true);
}

// Health reports for a guarded version: after each task, the agent reports how its loss differs from that before the switch.

/** Reported when training has diverged: worse than any loss that can be measured. In millionths of a nat. */
const DIVERGED = 10_000_000;
const MILLIONTHS = 1_000_000;

/** Share of the newest task in the running mean of the losses. */
const NEWEST = 0.25;

/** The version to monitor after the agent has switched to these versions, if any. */
function watchOver(state: LearnerState, newer: readonly AppliedValue[]): Watch | null {
  const watched = newer.findLast(({ reports }) => reports > 0);
  const { recentLoss, learnt, training } = state;
  // An agent that has never trained has no baseline loss.
  if (watched === undefined || recentLoss === null) return null;
  const { variable, version, reports } = watched;
  const afterTask = learnt.tasks + (training === null ? 0 : 1);
  return { variable, version, left: reports, report: 1, best: recentLoss, afterTask };
}

/** After a task: reports its loss if the version is monitored, and updates the running mean. */
function reportHealth(ctx: Context, state: LearnerState): LearnerState {
  const { learnt, watch, recentLoss, spec, incarnation } = state;
  const loss = learnt.lastLoss;
  const mean =
    loss === null ? recentLoss : recentLoss === null ? loss : recentLoss + NEWEST * (loss - recentLoss);
  const next = { ...state, recentLoss: mean };
  if (watch === null || learnt.tasks <= watch.afterTask) return next;
  const { variable, version, report, left, best } = watch;
  const metric = loss === null ? DIVERGED : Math.min(DIVERGED, Math.round((loss - best) * MILLIONTHS));
  const health: AgentHealth = { agent: spec.id, incarnation, variable, version, report, metric };
  cast(ctx, VARIABLES, ["health", health]);
  if (left === 1) return { ...next, watch: null };
  return {
    ...next,
    watch: { ...watch, left: left - 1, report: report + 1, best: Math.min(best, mean ?? best) },
  };
}

/**
 * The module of the learning agent; list it in a scenario's code. Only tests run it, because the platform's agent replaces
 * it under the same name.
 */
export const learnerModule: Module = defineServer<LearnerState>(LEARNER, { init, handleInfo, terminate });
