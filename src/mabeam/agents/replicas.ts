/**
 * Replicas of agents' checkpoints, so that an agent whose node is lost goes on elsewhere from nearly where it was.
 *
 * Replication is asynchronous: an agent sends its checkpoint to the next two nodes that it can reach, and does not
 * wait. A starting agent asks every node that it can reach.
 *
 * Invariant: a replica is only replaced by a newer one, so a stale copy of an agent cannot overwrite its successor's.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type RemoteName,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, reply, started } from "#beam/otp/index.ts";
import { traceEnd } from "#foundation/call-trace/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { defineCoordinator, runIsolated } from "#foundation/spawn-sites/index.ts";
import { broadcast, notify } from "../comms/index.ts";
import { connectedMembers } from "../platform/features/extra-nodes.ts";
import type { AgentState, Checkpoint } from "./agent-state.ts";
import { saveAgent } from "./core/index.ts";

/** Name of the module, of the registered process and of its table. */
export const AGENT_REPLICAS = "agent_replicas";

/** Seeded bug: a starting agent looks only at what its own node has saved. */
const IGNORES_REPLICAS = "agent_ignores_replicas";

const REPLICA_BARRIER = "replica_barrier";
const BACKUP_NODES = 2;
const FETCH_TIMEOUT_US = 200_000;

/** A periodic checkpoint goes to a node only if all of them allow it. The next node in the ring takes its place. */
export const MAY_REPLICATE =
  defineHook<(from: number, to: number, checkpoint: Checkpoint) => boolean>("may_replicate");

/** The stores for a periodic checkpoint. */
export function backupsOf(ctx: Context, checkpoint: Checkpoint): readonly RemoteName[] {
  const rules = MAY_REPLICATE.valuesIn(ctx);
  return firstStores(ringOf(ctx).filter((node) => rules.every((may) => may(ctx.node, node, checkpoint))));
}

/** The reachable nodes, beginning after this one. */
function ringOf(ctx: Context): readonly number[] {
  // An extra node stores nothing.
  const peers = connectedMembers(ctx);
  return [...peers.filter((node) => node > ctx.node), ...peers.filter((node) => node < ctx.node)];
}

function firstStores(ring: readonly number[]): readonly RemoteName[] {
  return ring.slice(0, BACKUP_NODES).map(storeOn);
}

function storeOn(node: number): RemoteName {
  return { name: AGENT_REPLICAS, node };
}

/** Writes a change that no task has made to the node's disk and to the backups. */
export function replicateChange(ctx: Context, agent: AgentState): AgentState {
  const learnt = { ...agent.learnt, revision: (agent.learnt.revision ?? 0) + 1 };
  saveAgent(ctx, learnt, true);
  notify(ctx, backupsOf(ctx, learnt), ["put", learnt]);
  return { ...agent, learnt };
}

/** A final checkpoint goes to the agent's own node too, which has it before the agent can be placed elsewhere. */
export function replicateFinal(ctx: Context, checkpoint: Checkpoint): void {
  notify(ctx, [storeOn(ctx.node), ...firstStores(ringOf(ctx))], ["put", checkpoint]);
}

/** The newest checkpoint among the local one and all replicas that can be reached; of equals, a final one. */
export function* newestCheckpoint(
  ctx: Context,
  agent: string,
  local: Checkpoint | undefined,
): Blocking<Checkpoint | undefined> {
  if (ctx.hasDefect(IGNORES_REPLICAS)) return local;
  const [outcome] = yield* runIsolated(ctx, {
    kind: REPLICA_BARRIER,
    jobs: [[REPLICA_BARRIER, "fetch", [agent]]],
    limitUs: FETCH_TIMEOUT_US + 10_000,
    link: true,
  });
  const fetched = outcome?.[0] === "ok" ? (outcome[1] as readonly (Checkpoint | undefined)[]) : [];
  const found = [local, replicaHere(ctx, agent), ...fetched];
  const checkpoints = found.filter((one) => one !== undefined);
  if (checkpoints.length === 0) return undefined;
  const newest = checkpoints.reduce((best, one) => {
    const isPreferred = one.stoppedOn === null ? isNewer(one, best) : !isNewer(best, one);
    return isPreferred ? one : best;
  });
  // The local store refuses a state whose fencing tokens are older than those it has seen.
  const { applied } = checkpoints.reduce((best, one) => (newestToken(one) > newestToken(best) ? one : best));
  return { ...newest, applied };
}

/** Waits until every reachable store has answered, or the time is over. */
function* fetchReplicas(ctx: Context, agent: string): Blocking<readonly Term[]> {
  const answers = yield* broadcast(ctx, ctx.connectedNodes().map(storeOn), ["get", agent], FETCH_TIMEOUT_US);
  return answers.map((answer) => (answer.ok ? answer.value : undefined));
}

export const replicaBarrierModule: Module = {
  ...defineCoordinator(REPLICA_BARRIER),
  functions: { fetch: fetchReplicas as never },
};

/** The replicas of all agents on this node, the most trained first. */
export function replicasHere(ctx: Context): readonly Checkpoint[] {
  if (!ctx.tableExists(AGENT_REPLICAS) || ctx.hasDefect(IGNORES_REPLICAS)) return [];
  const replicas = ctx.tableEntries(AGENT_REPLICAS).map(([, replica]) => replica as Checkpoint);
  return replicas.sort((a, b) => b.tasks - a.tasks);
}

export function checkpointKey({ agent, incarnation, tasks }: Checkpoint): string {
  return `${agent}#${incarnation}/${tasks}`;
}

type Age = Pick<Checkpoint, "incarnation" | "tasks" | "revision">;

export function isNewer(a: Age, b: Age): boolean {
  if (a.incarnation !== b.incarnation) return a.incarnation > b.incarnation;
  return a.tasks === b.tasks ? (a.revision ?? 0) > (b.revision ?? 0) : a.tasks > b.tasks;
}

function newestToken({ applied }: Checkpoint): number {
  return Math.max(0, ...Object.values(applied).map(({ token }) => token));
}

function replicaHere(ctx: Context, agent: string): Checkpoint | undefined {
  if (!ctx.tableExists(AGENT_REPLICAS)) return undefined;
  return ctx.tableGet(AGENT_REPLICAS, agent) as Checkpoint | undefined;
}

export const replicasModule: Module = defineServer<null>(AGENT_REPLICAS, {
  init(ctx: Context) {
    ctx.tableNew(AGENT_REPLICAS);
    return started(null);
  },
  handleCall(ctx: Context, request: Term) {
    return reply(isTagged(request, "get") ? replicaHere(ctx, String(request[1])) : undefined, null);
  },
  handleCast(ctx: Context, request: Term) {
    if (!isTagged(request, "put")) return noreply(null);
    const checkpoint = request[1] as Checkpoint;
    const known = replicaHere(ctx, checkpoint.agent);
    if (known === undefined || !isNewer(known, checkpoint))
      ctx.tablePut(AGENT_REPLICAS, checkpoint.agent, checkpoint);
    traceEnd(ctx, "cast_notify", checkpointKey(checkpoint));
    return noreply(null);
  },
});
