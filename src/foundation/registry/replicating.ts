/** The registry server's work for a replicated backend: heartbeats, peer updates and lost names. */

import { type Context, reportName, type Term } from "#beam/kernel/index.ts";
import { record } from "../telemetry/index.ts";
import { type LostName, PROCESS_REGISTRY } from "./backend.ts";
import { backendNamed } from "./backends/backend-module.ts";
import { addPlace, dropPlace } from "./holders.ts";
import type { RegistryState } from "./registry-state.ts";

/** Begins to share names with the servers of these nodes. */
export function join(ctx: Context, state: RegistryState, nodes: readonly number[]): RegistryState {
  const { replication } = backendNamed(ctx.code, state.backend);
  if (replication === undefined || nodes.length === 0) return state;
  ctx.startTimer(replication.beatUs, ctx.self, "beat");
  return { ...state, data: replication.join(ctx, state.data, nodes) };
}

export function beat(ctx: Context, state: RegistryState): RegistryState {
  const { replication } = backendNamed(ctx.code, state.backend);
  if (replication === undefined) return state;
  ctx.startTimer(replication.beatUs, ctx.self, "beat");
  return { ...state, data: replication.beat(ctx, state.data) };
}

/** Handles a peer's message. Names that this node loses as a result are taken from their holders, who are notified. */
export function hearReplica(ctx: Context, state: RegistryState, message: readonly Term[]): RegistryState {
  const { replication } = backendNamed(ctx.code, state.backend);
  if (replication === undefined) return state;
  const { state: data, lost, regained } = replication.receive(ctx, state.data, message);
  for (const { pid, namespace, key } of regained) {
    addPlace(ctx, pid, [namespace, key]);
    reportName(ctx, { kind: "platform", registry: namespace, key, pid, isHeld: true });
  }
  const newest = regained.reduce((last, { serial }) => Math.max(last, serial), state.registrations);
  return lost.reduce((next, name) => giveUp(ctx, next, name), { ...state, data, registrations: newest });
}

/** Sends the holder `["process_registry", "name_lost", namespace, key, winner]`, so that it can hand its state over to the winner. */
export function giveUp(ctx: Context, state: RegistryState, { entry, winner }: LostName): RegistryState {
  const { namespace, key, pid } = entry;
  dropPlace(ctx, pid, [namespace, key]);
  ctx.send(pid, [PROCESS_REGISTRY, "name_lost", namespace, key, winner]);
  record(ctx, "registry.name_lost", { namespace, key, pid, winner });
  reportName(ctx, { kind: "platform", registry: namespace, key, pid, isHeld: false, isConflict: true });
  const [data] = backendNamed(ctx.code, state.backend).remove(ctx, state.data, [namespace, key]);
  return { ...state, data };
}

/** The node at which a request has to be carried out, when it changes a name that is held there. */
export function homeOf(ctx: Context, state: RegistryState, request: readonly Term[]): number | undefined {
  const [verb, namespace, key, holder] = request;
  const { replication, find } = backendNamed(ctx.code, state.backend);
  const place = [namespace as string, key as string] as const;
  const isChange =
    verb === "unregister" ||
    verb === "update_metadata" ||
    (verb === "register" && find(ctx, state.data, place)?.pid === holder);
  return isChange ? replication?.homeOf(state.data, place) : undefined;
}
