/** What an agent asks of other processes around a task: its data, a peer's models, its backups and the event store. */

import type { Blocking, Context, RemoteName, Term } from "#beam/kernel/index.ts";
import { taskStart } from "#beam/otp/index.ts";
import { traceBegin, traceCall } from "#foundation/call-trace/index.ts";
import { isStoreAvailable, type StoreEvent, storeEvents } from "#foundation/event-store/index.ts";
import { isFlagOff } from "#foundation/feature-flags/index.ts";
import { shouldBypass } from "#foundation/service/index.ts";
import { recordMetrics } from "#foundation/telemetry/index.ts";
import type { AgentState } from "../../agents/agent-state.ts";
import { choosePeer } from "../../agents/core/index.ts";
import { backupsOf, checkpointKey } from "../../agents/replicas.ts";
import { mayShareModel, roleOf } from "../../agents/role.ts";
import { afterAveraging, MODELS, mergeModels, startTask } from "../../agents/training.ts";
import { type AsyncResult, COMMS, notify, requestAsync, runAsync } from "../../comms/index.ts";
import { localView } from "../../coordination/index.ts";
import type { VariablesState } from "../../variables/index.ts";
import { CALL_BUGS } from "./bugs.ts";
import { DIRECT_LOAD, LOAD_TIMEOUT_US } from "./data-service.ts";
import { arriveAtBarrier, hasGossipBarrier, takeRelease } from "./gossip-barrier.ts";
import { hotCall, type Operation, recordHotCall } from "./hot-call.ts";
import { DATA_SERVICE } from "./names.ts";

/** Tags of the agents' asynchronous requests. */
const DATA_LOAD = "data";
const GOSSIP = "gossip";

const TASKS_PER_LOAD = 4;
const GOSSIP_TIMEOUT_US = 500_000;

const READ_VARIABLES: Operation<null, VariablesState> = { id: "variables_read_table", run: localView };

const NOTIFY: Operation<readonly [readonly RemoteName[], Term], void> = {
  id: "cast_notify",
  isOneWay: true,
  run: (ctx, [recipients, message]) =>
    notify(ctx, ctx.hasDefect(CALL_BUGS.dropsCheckpoints) ? [] : recipients, message),
};

const STORE_EVENTS: Operation<readonly StoreEvent[], void> = {
  id: "cast_events",
  isOneWay: true,
  run: storeEvents,
};

const RECORD_DATA_USE: Operation<string, void> = {
  id: "cast_telemetry",
  run(ctx, data) {
    if (!ctx.hasDefect(CALL_BUGS.dropsMetric)) recordMetrics(ctx, "agent.data_used", { data });
  },
};

export const AGENT_OPERATIONS = [READ_VARIABLES, NOTIFY, STORE_EVENTS, RECORD_DATA_USE] as const;

/**
 * Loads ahead, so that a task normally finds its examples waiting. When no load has arrived, the agent trains on its last
 * examples again (data echoing), so training keeps its rate. An agent that starts during an outage has none, and waits.
 */
export function prefetch(ctx: Context, state: AgentState): AgentState {
  if (state.data.tasks >= TASKS_PER_LOAD || state.comms.some(({ tag }) => tag === DATA_LOAD)) return state;
  if (shouldBypass(ctx, COMMS)) {
    const label = `${state.spec.id} loads`;
    taskStart(ctx, [DATA_SERVICE, DIRECT_LOAD, [TASKS_PER_LOAD, ctx.self]], { link: true, label });
    return state;
  }
  const options = { tag: DATA_LOAD, timeoutUs: LOAD_TIMEOUT_US };
  return { ...state, comms: runAsync(ctx, state.comms, [DATA_SERVICE, "load", [TASKS_PER_LOAD]], options) };
}

export function* beginTask(ctx: Context, before: AgentState): Blocking<AgentState> {
  const state = prefetch(ctx, before);
  const next = startTask(ctx, state);
  if (next !== state) yield* hotCall(ctx, RECORD_DATA_USE, state.data.echoSeed === null ? "fresh" : "echoed");
  return next;
}

/** After a task: replicates the checkpoint if that is due, and asks a peer for its models. */
export function* shareTask(ctx: Context, state: AgentState): Blocking<AgentState> {
  const { learnt, settings } = state;
  if (learnt.tasks % settings.replicateEveryTasks === 0) {
    const backups = backupsOf(ctx, learnt);
    if (backups.length > 0) traceBegin(ctx, NOTIFY.id, checkpointKey(learnt));
    yield* hotCall(ctx, NOTIFY, [backups, ["put", learnt]]);
  }
  if (!mayGossip(ctx, state)) return afterAveraging(ctx, state);
  const view = yield* hotCall(ctx, READ_VARIABLES, null);
  const peer = view.ok ? choosePeer(ctx, state, view.value) : undefined;
  if (peer === undefined) return afterAveraging(ctx, state);
  if (!hasGossipBarrier(ctx)) return askPeer(ctx, state, peer);
  yield* arriveAtBarrier(ctx, { agent: state.spec.id, peer });
  // The barrier may never release, so the validation does not wait for it.
  return afterAveraging(ctx, state);
}

/** Undefined for a message that is not the barrier's release event. */
export function onRelease(ctx: Context, state: AgentState, message: Term): AgentState | undefined {
  const peer = takeRelease(ctx, state.spec.id, message);
  return peer && (mayGossip(ctx, state) ? askPeer(ctx, state, peer) : state);
}

function mayGossip(ctx: Context, state: AgentState): boolean {
  return mayShareModel(ctx, state) && roleOf(ctx).mayGossip?.(ctx, state) !== false;
}

function askPeer(ctx: Context, state: AgentState, peer: RemoteName): AgentState {
  // Agents of a node that ask the same peer at the same time share its answer.
  const options = { tag: GOSSIP, timeoutUs: GOSSIP_TIMEOUT_US, key: `${MODELS}/${peer.name}` };
  const comms = requestAsync(ctx, state.comms, { to: peer, message: MODELS }, options);
  return { ...state, comms, gossip: { peer: peer.name, round: state.learnt.tasks } };
}

/** A failed request is not retried here: the next task asks again. */
export function onResult(ctx: Context, before: AgentState, result: AsyncResult): AgentState {
  const { client: comms, tag, outcome, durationUs } = result;
  const state = { ...before, comms };
  if (tag === GOSSIP) {
    recordHotCall(ctx, "concurrent_requests", isFlagOff(ctx, "concurrent_requests"), durationUs);
    traceCall(ctx, "concurrent_requests", { startUs: ctx.now() - durationUs, isFailed: !outcome.ok });
    return afterAveraging(
      ctx,
      outcome.ok ? mergeModels(ctx, state, outcome.value as readonly Term[]) : state,
    );
  }
  return outcome.ok ? withLoaded(state, outcome.value) : state;
}

export function withLoaded(state: AgentState, tasks: Term): AgentState {
  return { ...state, data: { ...state.data, tasks: state.data.tasks + Number(tasks) } };
}

export function hasEventsToStore(ctx: Context, { events }: AgentState): boolean {
  return events.waiting.length > 0 && isFlagOff(ctx, STORE_EVENTS.id) && isStoreAvailable(ctx);
}

/** The blocking variant of publishing: one call for each event that the last handler has held back. */
export function* storeHeldEvents(ctx: Context, state: AgentState): Blocking<AgentState> {
  if (!hasEventsToStore(ctx, state)) return state;
  const [event, ...waiting] = state.events.waiting;
  const stored = yield* hotCall(ctx, STORE_EVENTS, [event as StoreEvent]);
  const next = { ...state, events: { ...state.events, waiting } };
  return stored.ok ? yield* storeHeldEvents(ctx, next) : next;
}
