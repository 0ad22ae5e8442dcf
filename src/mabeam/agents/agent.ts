/**
 * The platform's agent: a gen_server that trains a model and a control model, gossips, searches its hyperparameters and votes.
 * `core/` has its start, its saved state and its directory.
 *
 * With every hot call cured, it waits for nothing once it has started.
 */

import { type Blocking, type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import {
  cast,
  defineServer,
  type InitResult,
  ignore,
  type NoreplyResult,
  noreply,
  reply,
  started,
  stopInit,
} from "#beam/otp/index.ts";
import { createConfigClient, handleConfigMessage, pushedSettingsIn } from "#foundation/config/index.ts";
import { createEventBuffer, syncEvents } from "#foundation/event-store/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { publicationOf, subscribeTo, takeResult } from "../comms/index.ts";
import { type AgentAway, type AppliedValue, localView, VARIABLES } from "../coordination/index.ts";
import {
  beginTask,
  hasEventsToStore,
  onRelease,
  onResult,
  prefetch,
  shareTask,
  storeHeldEvents,
  withLoaded,
} from "../platform/calls/agent-calls.ts";
import { DIRECT_LOAD } from "../platform/calls/data-service.ts";
import { hotCall } from "../platform/calls/hot-call.ts";
import { isTraining } from "../platform/features/training-need.ts";
import { noteAttempt, noteSearching } from "../platform/foundation/search-watch.ts";
import { restoredVersions } from "../platform/model/durable-history.ts";
import { EVENT_BUFFER_CAPACITY, publishAsAgent } from "../platform/model/publish.ts";
import { noteLearning, noteTaskDue } from "../platform/slo/training.ts";
import {
  behaviourOf,
  DELAY_US,
  isProtocolMessage,
  keyOfValues,
  NEW_PARTICIPANT,
  onProtocolMessage,
  valuesOf,
} from "../protocols/index.ts";
import { isSearchOn } from "../tuning/model/index.ts";
import { awaitEvidence } from "../tuning/processes/agent/ballot.ts";
import { keepLastGood, settleLastGood } from "../tuning/processes/agent/last-good.ts";
import { handleTuningMessage, tickTuning } from "../tuning/processes/agent/member.ts";
import { inheritLastGood } from "../tuning/processes/agent/state.ts";
import { type Proposal, variableOf } from "../variables/index.ts";
import type { AgentState, Checkpoint, JobResult, PlatformAgentSpec } from "./agent-state.ts";
import {
  AGENT_DIRECTORY,
  applyVersions,
  askForTurn,
  castVote,
  endTurn,
  enter,
  joinCluster,
  judgementOf,
  LEARNER,
  newLearnt,
  optionsOf,
  saveAgent,
  stayEnrolled,
} from "./core/index.ts";
import { continueJobs, queueJob, SLICE_OVER } from "./jobs.ts";
import { selectModel } from "./model-selection.ts";
import { isNewer, newestCheckpoint, replicateFinal } from "./replicas.ts";
import { MAY_START_AGENT, roleOf } from "./role.ts";
import type { Member } from "./roster.ts";
import { desiredStatus, READ_STATUS, rosterTopic } from "./roster-server.ts";
import { finishTrial, firstStepOf, retryLater, startTrial } from "./search.ts";
import { followSettings, onPushedSettings, refreshSettings, scheduleTask } from "./settings.ts";
import { observeAgentStep } from "./step-record.ts";
import { finishTask, MODELS, modelsOf, validate } from "./training.ts";
import { finishVote, selfOf, submitVote } from "./votes.ts";

function* init(ctx: Context, spec: PlatformAgentSpec): Blocking<InitResult<AgentState>> {
  if (!MAY_START_AGENT.valuesIn(ctx).every((mayStart) => mayStart(ctx, spec))) return ignore();
  const entered = yield* enter(ctx, spec);
  if (!entered.ok) return stopInit(entered.error);
  const { incarnation, restored } = entered.value;
  const local = restored?.saved as Checkpoint | undefined;
  // In its first placement an agent has never run on another node.
  const found = spec.epoch === 0 && incarnation === 1 ? local : yield* newestCheckpoint(ctx, spec.id, local);
  const isMigration = found !== undefined && found.stoppedOn !== null && found.stoppedOn !== ctx.node;
  const learnt: Checkpoint =
    found === undefined
      ? yield* firstCheckpoint(ctx, spec, incarnation)
      : { ...found, incarnation, restarts: found.restarts + (isMigration ? 0 : 1), stoppedOn: null };
  const { tasks, steps, restarts } = learnt;
  const from = found === undefined ? null : local && !isNewer(found, local) ? restored?.from : "replica";
  if (from !== null) record(ctx, "agent.restored", { agent: spec.id, tasks, steps, incarnation, from });
  observeAgentStep(ctx, { spec }, { kind: "started", node: ctx.node, tasks: found?.tasks ?? null });
  const learner = joinCluster(ctx, spec, learnt);
  const state: AgentState = {
    ...learner,
    spec,
    learnt,
    trials: { ...learner.trials, factor: firstStepOf(spec) },
    origin: found === undefined ? null : originOf(found),
    pending: null,
    jobs: [],
    validatedUs: ctx.now(),
    predictions: null,
    evaluations: [],
    settings: spec.settings,
    client: createConfigClient(),
    events: createEventBuffer(EVENT_BUFFER_CAPACITY),
    comms: [],
    data: { tasks: 0, echoSeed: null },
  };
  if (isTraining(ctx)) ctx.send(ctx.self, "validate");
  const announced = publishAsAgent(ctx, state, "agent.started", {
    node: ctx.nodeName,
    from,
    tasks,
    restarts,
    ...restoredVersions(ctx, learnt),
  });
  subscribeTo(ctx, rosterTopic(spec.id));
  const configured = isBuiltIn(spec) ? followSettings(ctx, announced) : announced;
  const prepared = isTraining(ctx) ? prefetch(ctx, retryLater(ctx, configured)) : configured;
  const ready = followRoster(ctx, prepared, desiredStatus(ctx, spec.id));
  return started(roleOf(ctx).onStart?.(ctx, ready) ?? ready);
}

/** False for a user's own agent, which neither trains nor has settings nor searches. */
function isBuiltIn({ kind }: PlatformAgentSpec): boolean {
  return kind === undefined;
}

function originOf({ incarnation, tasks, revision }: Checkpoint): AgentState["origin"] {
  return { incarnation, tasks, ...(revision !== undefined && { revision }) };
}

function* firstCheckpoint(ctx: Context, spec: PlatformAgentSpec, incarnation: number): Blocking<Checkpoint> {
  const fresh = newLearnt(ctx, spec, incarnation);
  const teammate = isTraining(ctx) ? yield* selectModel(ctx, spec) : undefined;
  const learnt = { ...fresh, model: teammate?.model ?? fresh.model };
  const control = { model: teammate?.control.model ?? fresh.model, cursor: learnt.cursor, examples: 0 };
  const first = {
    ...learnt,
    examples: 0,
    control,
    controlAccuracy: null,
    validationLoss: null,
    restarts: 0,
    stoppedOn: null,
  };
  return teammate ? inheritLastGood(first, teammate) : first;
}

function handle(ctx: Context, message: Term, state: AgentState): AgentState {
  if (message === SLICE_OVER) return continueJobs(ctx, state, finishJob);
  if (message === "validate" && isTraining(ctx)) return validate(ctx, state);
  if (message === "trial" && isTraining(ctx)) return requestTrial(ctx, state);
  if (isProtocolMessage(message)) return onSessionMessage(ctx, state, message);
  const pushed = pushedSettingsIn(message);
  if (pushed !== undefined) return onPushedSettings(ctx, state, pushed);
  const tuned = handleTuningMessage(ctx, message, state);
  if (tuned !== undefined) return tuned;
  const played = roleOf(ctx).onMessage?.(ctx, message, state);
  if (played !== undefined) return played;
  const client = handleConfigMessage(ctx, state.client, message);
  if (client !== undefined) return { ...state, client };
  const result = takeResult(ctx, state.comms, message);
  if (result !== undefined) return onResult(ctx, state, result);
  if (isTagged(message, DIRECT_LOAD)) return withLoaded(state, message[1]);
  if (isTagged(message, "trial") && isTraining(ctx)) return onTurn(ctx, state, message);
  if (isTagged(message, VARIABLES)) {
    if (message[1] === "evaluate") return onEvaluate(ctx, state, message);
    if (message[1] === "hold") return { ...state, isHeld: message[2] === true };
    if (message[1] === "apply") return apply(ctx, state, message[2] as readonly AppliedValue[]);
  }
  return onRelease(ctx, state, message) ?? roleOf(ctx).onOtherMessage?.(ctx, message, state) ?? state;
}

function finishJob(ctx: Context, state: AgentState, result: JobResult): AgentState {
  switch (result.kind) {
    case "task":
      return finishTask(ctx, state);
    case "validation":
      return publishAsAgent(ctx, state, "agent.evaluated", result.report);
    case "vote":
      return finishVote(ctx, state, result);
    case "trial":
      return finishTrial(ctx, state, result);
    case "role":
    case "tuning":
      ctx.send(ctx.self, result.message);
      return state;
    case "turn":
      endTurn(ctx, result.holder);
      return state;
  }
}

function* tick(ctx: Context, before: AgentState): Blocking<AgentState> {
  if (!isBuiltIn(before.spec)) return yield* renewPresence(ctx, scheduleTask(ctx, before));
  const state = scheduleTask(ctx, refreshSettings(ctx, before));
  if (!isTraining(ctx)) return tickTuning(ctx, yield* renewPresence(ctx, state));
  noteSearching(ctx, state.settings.trialEveryTasks > 0 && isSearchOn(ctx));
  noteAttempt(ctx, "inputs", state.data.tasks > 0 && optionsOf(state) !== undefined);
  const next = yield* renewPresence(ctx, state);
  const begun = yield* beginTask(ctx, next);
  noteTaskDue(ctx, next, begun);
  return tickTuning(ctx, begun);
}

/** Repairs what a restart of the registry, the hub or the event store has lost, and follows the roster. */
function* renewPresence(ctx: Context, state: AgentState): Blocking<AgentState> {
  stayEnrolled(ctx, state);
  subscribeTo(ctx, rosterTopic(state.spec.id));
  const events = syncEvents(ctx, state.events);
  return yield* refreshStatus(ctx, events === state.events ? state : { ...state, events });
}

/** The steps that contain a hot call, and so may have to wait. */
const STEPS = { tick, status: refreshStatus, share: shareTask, events: storeHeldEvents } as const;

function handleInfo(ctx: Context, message: Term, before: AgentState): NoreplyResult<AgentState> {
  if (isTagged(message, "timeout") && message[2] === "task") {
    const isReplaced = before.taskTimer !== undefined && before.taskTimer !== message[1];
    return isReplaced ? noreply(before) : noreply(before, { continue: "tick" });
  }
  if (publicationOf(message) !== undefined) return noreply(before, { continue: "status" });
  const state = handle(ctx, message, before);
  noteLearning(ctx, before, state);
  if (state.learnt.tasks > before.learnt.tasks) return noreply(state, { continue: "share" });
  return hasEventsToStore(ctx, state) ? noreply(state, { continue: "events" }) : noreply(state);
}

/** One agent of a node runs a trial at a time. The turn is a name in the process registry. */
function requestTrial(ctx: Context, state: AgentState): AgentState {
  if (!isSearchOn(ctx)) return state;
  if (!askForTurn(ctx, state.spec.id, "hyperparameters")) return startTrial(ctx, state);
  return retryLater(ctx, state);
}

function onTurn(ctx: Context, state: AgentState, [, kind, holder]: readonly Term[]): AgentState {
  noteAttempt(ctx, "turn", kind === "granted");
  return kind === "granted" ? queueJob(ctx, startTrial(ctx, state), 0, { kind: "turn", holder }) : state;
}

function apply(ctx: Context, state: AgentState, values: readonly AppliedValue[]): AgentState {
  let next = applyVersions(ctx, state, values);
  for (const { variable, version, value } of values) {
    if (version === 1 || next.learnt.applied[variable] === state.learnt.applied[variable]) continue;
    const made = variableOf(localView(ctx), variable)?.history.find((one) => one.version === version);
    next = publishAsAgent(ctx, next, "agent.applied", {
      variable,
      version,
      value,
      proposal: made?.proposal ?? null,
    });
  }
  return settleLastGood(ctx, keepLastGood(ctx, state, next));
}

function terminate(ctx: Context, reason: Term, state: AgentState): void {
  saveAgent(ctx, state.learnt, true);
  replicateFinal(ctx, { ...state.learnt, stoppedOn: reason === "shutdown" ? ctx.node : null });
  const stopped = publishAsAgent(ctx, state, "agent.stopped", {
    node: ctx.nodeName,
    tasks: state.learnt.tasks,
  });
  syncEvents(ctx, stopped.events);
}

// How a platform agent takes a request for its vote, from the variables server or from a protocol session.

const HELD_BACK = "held_back";

/** Handles the variables server's `[VARIABLES, "evaluate", proposal]`. */
function onEvaluate(ctx: Context, state: AgentState, message: readonly Term[]): AgentState {
  const proposal = message[2] as Proposal;
  const behaviour = behaviourOf(ctx, state.spec.id);
  const isHeldBack = behaviour === "delayed" && message[3] !== HELD_BACK;
  if (isHeldBack) ctx.sendAfter(DELAY_US, ctx.self, [...message, HELD_BACK]);
  if (isHeldBack || behaviour === "silent" || state.isSuspended) return state;
  if (state.votes.some((vote) => vote.proposal === proposal.id))
    return castVote(ctx, state, proposal, () => judgementOf("already voted"));
  return startMeasuring(ctx, state, proposal);
}

function onSessionMessage(ctx: Context, state: AgentState, message: Term): AgentState {
  if (state.isSuspended) return state;
  const { participant, toMeasure } = onProtocolMessage(
    ctx,
    selfOf(state),
    state.participant ?? NEW_PARTICIPANT,
    message,
  );
  return toMeasure.reduce<AgentState>((next, one) => startMeasuring(ctx, next, one), {
    ...state,
    participant,
  });
}

function startMeasuring(ctx: Context, state: AgentState, proposal: Proposal): AgentState {
  const isSame = (other: Proposal): boolean =>
    other.id === proposal.id && keyOfValues(valuesOf(other)) === keyOfValues(valuesOf(proposal));
  if (state.jobs.some(({ result }) => result.kind === "vote" && isSame(result.proposal))) return state;
  if (state.deferredVotes?.some((vote) => isSame(vote.proposal))) return state;
  const declined = roleOf(ctx).declineVote?.(ctx, state, proposal);
  if (declined !== undefined)
    return submitVote(
      ctx,
      declined.agent,
      { proposal, comparison: declined.reason },
      judgementOf(declined.reason),
    );
  return awaitEvidence(ctx, state, proposal);
}

export const agentModule: Module = defineServer<AgentState>(LEARNER, {
  init,
  handleCall: (_ctx: Context, request: Term, _from, state) =>
    reply(request === MODELS ? modelsOf(state) : ["error", "unknown_request"], state),
  handleInfo,
  *handleContinue(ctx: Context, step: keyof typeof STEPS, state: AgentState) {
    return noreply(yield* storeHeldEvents(ctx, yield* STEPS[step](ctx, state)));
  },
  terminate,
});

// Suspension is part of the replicated roster, so it outlasts a restart or a move of the agent.

function* refreshStatus(ctx: Context, state: AgentState): Blocking<AgentState> {
  const desired = yield* hotCall(ctx, READ_STATUS, state.spec.id);
  return desired.ok ? followRoster(ctx, state, desired.value) : state;
}

function followRoster(ctx: Context, state: AgentState, desired: Member["desired"] | undefined): AgentState {
  if (desired !== (state.isSuspended ? "running" : "suspended")) return state;
  const { id: agent } = state.spec;
  const isSuspended = desired === "suspended";
  const away: AgentAway = { agent, incarnation: state.incarnation, isAway: isSuspended };
  cast(ctx, VARIABLES, ["away", away]);
  cast(ctx, AGENT_DIRECTORY, ["move", agent, isSuspended ? "suspend" : "resume"]);
  const type = isSuspended ? "agent.suspended" : "agent.resumed";
  return publishAsAgent(ctx, { ...state, isSuspended }, type, {});
}
