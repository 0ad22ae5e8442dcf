/**
 * How a device shares what it has learnt, and catches up after an outage.
 *
 * A sync sends the device's weights to an agent in the cloud, and both go on with the mean. A catch-up is over when a sync
 * that began after the link returned is answered, and the agent has applied every version that was committed by then.
 * Where another feature forbids sharing models, a device syncs only to catch up, and sends no weights.
 */

import { type Context, emit, isTagged, type Pid, type Term } from "#beam/kernel/index.ts";
import { type CurrentRead, readCurrentAsync } from "#foundation/consensus/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import { type AgentState, mayShareModel, observeAgentStep } from "#mabeam/platform/index.ts";
import { agentsUp, type VariablesState, variablesOf } from "#mabeam/variables/index.ts";
import { averageWithPeer } from "#ml/learning/index.ts";
import { type Budget, SYNC_SHARE, syncBytesOf, syncUsOf } from "./budgets.ts";
import { type Device, deviceOf, meterOf, shortageOf, spend, withDevice, withMeter } from "./device.ts";
import { COUNTS_OLD_SYNC, SYNC_NEVER_RETRIED, SYNCS_EVERY_TICK } from "./names.ts";

/** `[SYNC, weights, sentUs, pid]` is answered with `[SYNCED, weights, sentUs]`. */
export const SYNC = "edge_sync";
export const SYNCED = "edge_synced";
/** Tags the read of the newest versions. */
export const VERSIONS = "edge_versions";

const READ_TIMEOUT_US = 3_000_000;

/** Of the model and of its control, which has to meet the same peers to stay comparable. */
type Weights = readonly [model: Float32Array, control: Float32Array];

function weightsOf({ learnt }: AgentState): Weights {
  return [learnt.model.weights, learnt.control.model.weights];
}

/** Also into the outcome of a running task, which would otherwise overwrite the mean. */
function merge(agent: AgentState, received: Weights | null): AgentState {
  if (received === null) return agent;
  const [theirs, control] = received;
  const { learnt, training, pending } = agent;
  const mean = <T extends Pick<AgentState["learnt"], "model">>(holder: T, weights: Float32Array): T => ({
    ...holder,
    model: averageWithPeer(holder.model, weights),
  });
  return {
    ...agent,
    learnt: { ...mean(learnt, theirs), control: mean(learnt.control, control) },
    training: training && mean(training, theirs),
    pending: pending && { ...pending, control: mean(pending.control, control) },
  };
}

export function answerSync(
  ctx: Context,
  agent: AgentState,
  [, weights, sentUs, pid]: readonly Term[],
): AgentState {
  const isShared = weights !== null && mayShareModel(ctx, agent);
  ctx.send(pid as Pid, [SYNCED, isShared ? weightsOf(agent) : null, sentUs]);
  if (isShared) observeAgentStep(ctx, agent, { kind: "averaged", peer: String(pid) });
  return isShared ? merge(agent, weights as Weights) : agent;
}

export function takeSync(
  ctx: Context,
  agent: AgentState,
  device: Device,
  [, weights, sentUs]: readonly Term[],
): AgentState {
  if (Number(sentUs) <= device.answeredUs) return agent;
  if (weights !== null && sentUs === device.sentUs) observeAgentStep(ctx, agent, { kind: "averaged" });
  const merged = withDevice(merge(agent, weights as Weights | null), { answeredUs: Number(sentUs) });
  return withMeter(merged, { syncs: meterOf(agent).syncs + 1 });
}

export function takeVersions(
  agent: AgentState,
  { catchUp }: Device,
  [, , tag, result]: readonly Term[],
): AgentState {
  if (catchUp?.versions !== null || (tag as Term[])[1] !== catchUp.sinceUs || !isTagged(result, "ok"))
    return agent;
  const variables = variablesOf((result[1] as unknown as CurrentRead).state as VariablesState);
  const versions = Object.fromEntries(variables.map(({ spec, version }) => [spec.name, version]));
  return withDevice(agent, { catchUp: { ...catchUp, versions } });
}

/** The least time between syncs, which keeps them within their share of the link. */
export function syncPauseUs(agent: AgentState, budget: Budget): number {
  // After the network has shrunk, the last sync still has to be made up for.
  const lastUs = Math.ceil(((deviceOf(agent)?.lastSyncBytes ?? 0) * 1_000_000) / budget.bytesPerSecond);
  return Math.max(lastUs, syncUsOf(agent, budget)) / SYNC_SHARE;
}

export function syncTimeoutUs(agent: AgentState, budget: Budget): number {
  return 500_000 + 2 * syncUsOf(agent, budget);
}

function isSyncDue(ctx: Context, agent: AgentState, device: Device): boolean {
  const { budget, sentUs, answeredUs, catchUp } = device;
  if (ctx.hasDefect(SYNCS_EVERY_TICK)) return shortageOf(agent, budget, "sync") === undefined;
  const ageUs = sentUs < 0 ? Number.POSITIVE_INFINITY : ctx.now() - sentUs;
  const isOpen = answeredUs < sentUs;
  if (isOpen && (ageUs < syncTimeoutUs(agent, budget) || ctx.hasDefect(SYNC_NEVER_RETRIED))) return false;
  const hasNews = agent.learnt.tasks > device.syncedTasks && mayShareModel(ctx, agent);
  const isNeeded = catchUp === null ? isOpen || hasNews : answeredUs < catchUp.sinceUs;
  return isNeeded && ageUs >= syncPauseUs(agent, budget) && shortageOf(agent, budget, "sync") === undefined;
}

export function syncIfDue(ctx: Context, agent: AgentState, device: Device): AgentState {
  if (!device.isOnline || !isSyncDue(ctx, agent, device)) return agent;
  const connected = ctx.connectedNodes();
  const peers = agentsUp(localView(ctx)).filter(
    ({ node }) => node < device.cloudNodes && connected.includes(node),
  );
  const peer = peers.length === 0 ? undefined : peers[ctx.drawBetween(SYNC, 0, peers.length - 1)];
  if (peer === undefined) return agent;
  const sentUs = ctx.now();
  const weights = mayShareModel(ctx, agent) ? weightsOf(agent) : null;
  ctx.send({ name: peer.agent, node: peer.node }, [SYNC, weights, sentUs, ctx.self]);
  if (weights === null) return withDevice(agent, { sentUs });
  observeAgentStep(ctx, agent, { kind: "sent", peer: peer.agent, what: "a model" });
  const syncBytes = device.syncBytes + syncBytesOf(agent);
  return withDevice(spend(ctx, agent, "sync"), {
    sentUs,
    syncBytes,
    syncedTasks: agent.learnt.tasks,
    ...(agent.spec.config.network && { lastSyncBytes: syncBytesOf(agent) }),
  });
}

function appliedSum({ learnt }: AgentState): number {
  return Object.values(learnt.applied).reduce((sum, { version }) => sum + version, 0);
}

/** Follows the link, and carries a catch-up on. */
export function followLink(ctx: Context, agent: AgentState, device: Device): AgentState {
  const { id } = agent.spec;
  const isOnline = ctx.connectedNodes().some((node) => node < device.cloudNodes);
  if (!isOnline && device.isOnline) emit(ctx, "edge.offline", { agent: id });
  if (!isOnline) return withDevice(agent, { isOnline, catchUp: null });
  const returnedUs = ctx.hasDefect(COUNTS_OLD_SYNC) ? device.answeredUs : ctx.now();
  const catchUp = device.isOnline
    ? device.catchUp
    : { sinceUs: returnedUs, versions: null, appliedBefore: appliedSum(agent) };
  if (catchUp === null) return agent;
  const { sinceUs, versions } = catchUp;
  if (versions === null)
    readCurrentAsync(ctx, { by: "read_index", timeoutUs: READ_TIMEOUT_US, tag: [VERSIONS, sinceUs] });
  const isApplied = ([name, version]: [string, number]): boolean =>
    (agent.learnt.applied[name]?.version ?? 0) >= version;
  if (versions === null || device.answeredUs < sinceUs || !Object.entries(versions).every(isApplied))
    return withDevice(agent, { isOnline, catchUp });
  const { unsyncedTasks: tasks, catchUps } = meterOf(agent);
  const durationUs = ctx.now() - sinceUs;
  emit(ctx, "edge.caught_up", {
    agent: id,
    tasks,
    versions: appliedSum(agent) - catchUp.appliedBefore,
    durationUs,
  });
  return withMeter(withDevice(agent, { catchUp: null }), {
    unsyncedTasks: 0,
    catchUps: catchUps + 1,
    lastCatchUpUs: durationUs,
  });
}
