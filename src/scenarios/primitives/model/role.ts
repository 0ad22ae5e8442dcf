/** The agents' side: a permit for each task, and in each round their weights out and the average in, with a vector clock. */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { taskStart } from "#beam/otp/index.ts";
import { countOf, mergeClocks, NO_CLOCK, tick } from "#foundation/shared-data/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import {
  type AgentRole,
  type AgentState,
  mayShareModel,
  observeAgentStep,
  publishAsAgent,
  roleState,
} from "#mabeam/platform/index.ts";
import { areWeightsOf, type PackedModel, shapeOfWeights, weightsAtWidth } from "#ml/learning/index.ts";
import { requestPermit } from "./budget-server.ts";
import { type ModelEvent, RECEIVED, SHARED } from "./causality.ts";
import { note } from "./facts.ts";
import { BUDGET, ROUNDS } from "./names.ts";
import type { Average, Contribution, Invitation, Weights } from "./protocol.ts";
import { isOff } from "./switches.ts";
import { type Publication, SYNC_TASKS } from "./tasks.ts";

export type Party = {
  /** The id of the last permit, by which a duplicate is known. */
  readonly permit: { readonly id: string; readonly isUsed: boolean };
  readonly invitation: Invitation | null;
  /** What it has shared in that round, until the average comes. */
  readonly shared: Weights | null;
  readonly lastEvent: ModelEvent | null;
};

const NEW_PARTY: Party = {
  permit: { id: "", isUsed: true },
  invitation: null,
  shared: null,
  lastEvent: null,
};

const PARTY = roleState<Party>("party");

export function partyOf(agent: AgentState): Party {
  return PARTY.live(agent) ?? NEW_PARTY;
}

function changed(agent: AgentState, change: Partial<Party>): AgentState {
  return PARTY.withLive(agent, { ...partyOf(agent), ...change });
}

export const PARTY_ROLE: AgentRole = {
  onStart(ctx, agent) {
    requestPermit(ctx);
    return agent;
  },
  mayTrain(ctx, agent) {
    const { isUsed } = partyOf(agent).permit;
    // The last request may have been lost with the server.
    if (isUsed) requestPermit(ctx);
    return !isUsed;
  },
  afterTask(ctx, agent) {
    requestPermit(ctx);
    return changed(agent, { permit: { ...partyOf(agent).permit, isUsed: true } });
  },
  mayGossip: (_ctx, agent) => partyOf(agent).invitation === null,
  onMessage(ctx, message, agent) {
    if (isTagged(message, BUDGET)) {
      const id = String(message[2]);
      return id === partyOf(agent).permit.id ? agent : changed(agent, { permit: { id, isUsed: false } });
    }
    if (!isTagged(message, ROUNDS)) return undefined;
    return message[1] === "invitation"
      ? onInvitation(ctx, agent, message[2] as Invitation)
      : onAverage(ctx, agent, message[2] as Average);
  },
};

/** As the Agents page calls it. */
const BARRIER_TITLE = "the barrier";

const TASK_LABELS = { takePart: "barrier task", probe: "probe", publish: "publisher" } as const;

function startTask(
  ctx: Context,
  { spec }: AgentState,
  name: keyof typeof TASK_LABELS,
  ...given: readonly Term[]
): void {
  taskStart(ctx, [SYNC_TASKS, name, given], { link: true, label: `${spec.id}'s ${TASK_LABELS[name]}` });
}

function onInvitation(ctx: Context, agent: AgentState, invitation: Invitation): AgentState {
  const { round, members } = invitation;
  if (round <= (partyOf(agent).invitation?.round ?? 0)) return agent;
  if (!members.includes(agent.spec.id)) {
    startTask(ctx, agent, "probe", agent.spec.id, invitation);
    return changed(agent, { invitation, shared: null });
  }
  const { model, control } = agent.learnt;
  const weights = { model: model.weights, control: control.model.weights };
  const event = nextEvent(ctx, agent, { type: SHARED, round, inputs: [], clock: NO_CLOCK });
  const from = { agent: event.agent, actor: event.actor, serial: event.serial, round };
  const contribution: Contribution = { from, clock: event.clock, weights };
  observeAgentStep(ctx, agent, { kind: "sent", peer: BARRIER_TITLE, what: "its model" });
  startTask(ctx, agent, "takePart", ctx.self, invitation, contribution);
  return stored(ctx, changed(agent, { invitation, shared: weights }), event);
}

function onAverage(ctx: Context, agent: AgentState, { round, inputs, clock, weights }: Average): AgentState {
  const { invitation, shared } = partyOf(agent);
  if (shared === null || invitation?.round !== round) return agent;
  const { members, switches } = invitation;
  const { id, config } = agent.spec;
  if (members[round % members.length] === id) {
    const { heldOut } = config;
    const shape = shapeOfWeights(config.shape, weights.model);
    const publication: Publication = { agent: id, round, weights: weights.model, shape, heldOut };
    startTask(ctx, agent, "publish", publication);
  }
  observeAgentStep(ctx, agent, { kind: "received", peer: BARRIER_TITLE, what: "the average" });
  const heard = isOff(switches, "clocks", ctx) ? NO_CLOCK : clock;
  const event = nextEvent(ctx, agent, { type: RECEIVED, round, inputs, clock: heard });
  const next = mayShareModel(ctx, agent) ? adopt(agent, shared, weights) : agent;
  return stored(ctx, changed(next, { shared: null }), event);
}

/** `heard.clock` is that of the message, if the event is the receipt of one. */
function nextEvent(
  ctx: Context,
  agent: AgentState,
  heard: Pick<ModelEvent, "type" | "round" | "inputs" | "clock">,
): ModelEvent {
  const actor = `${ctx.nodeName}.${ctx.nodeIncarnation}.${ctx.self.serial}`;
  const clock = tick(mergeClocks(partyOf(agent).lastEvent?.clock ?? NO_CLOCK, heard.clock), actor);
  return { ...heard, agent: agent.spec.id, actor, serial: countOf(clock, actor), atUs: ctx.now(), clock };
}

function stored(ctx: Context, agent: AgentState, event: ModelEvent): AgentState {
  const { type, round, actor, serial, clock } = event;
  const data = { agent: event.agent, round };
  record(ctx, type, data);
  note(ctx, round, { kind: "event", event });
  return publishAsAgent(ctx, changed(agent, { lastEvent: event }), type, { ...data, actor, serial, clock });
}

/** Takes the average, and keeps what the agent has learnt since it shared its weights, also in a running task. */
function adopt(agent: AgentState, shared: Weights, average: Weights): AgentState {
  const moved = <T extends { readonly model: PackedModel }>(holder: T, which: keyof Weights): T => {
    const { shape, weights: own } = holder.model;
    // Cutting a wider average would damage it. The next round's has the agent's width, or the agent has its.
    if (average[which].length > own.length) return holder;
    const from = weightsAtWidth(shape, shared[which], shape.hidden);
    const to = weightsAtWidth(shape, average[which], shape.hidden);
    const weights = to.map((weight, at) => weight + ((own[at] as number) - (from[at] as number)));
    return { ...holder, model: { ...holder.model, weights: areWeightsOf(shape, weights) ? weights : to } };
  };
  const { learnt, training, pending } = agent;
  return {
    ...agent,
    learnt: { ...moved(learnt, "model"), control: moved(learnt.control, "control") },
    training: training && moved(training, "model"),
    pending: pending && { ...pending, control: moved(pending.control, "control") },
  };
}
