/**
 * Keeps the state of the variables and agents recoverable from the event stores, whichever nodes crash.
 *
 * The events that a replay needs go into the stores' replicated, compacted log. What is lost all the same, as when every
 * node crashes, is written again: by an agent from its checkpoint, and by the agent manager from the Raft log.
 */

import type { Context, Module } from "#beam/kernel/index.ts";
import {
  COMPACTION,
  compactedEvents,
  isStoreAvailable,
  type StoreEvent,
} from "#foundation/event-store/index.ts";
import { hookModules } from "#foundation/hooks/index.ts";
import type { Checkpoint } from "../../agents/agent-state.ts";
import { AGENT_MANAGER } from "../../agents/requests.ts";
import { localView } from "../../coordination/index.ts";
import { variablesOf } from "../../variables/index.ts";
import { connectedMembers } from "../features/extra-nodes.ts";
import type { Publication } from "./publish.ts";
import { rebuildHistory, SNAPSHOT, snapshotOf, VERSION_CREATED } from "./variable-events.ts";

const ROSTER_SNAPSHOT = "roster.snapshot";

/** Seeded bug: the event of an agent's start leaves out the versions that it has restored. */
const OMITS_VERSIONS = "agent_start_omits_versions";

/** Of each agent and each variable, by node. */
const STARTS_KEPT = 8;
const VERSIONS_KEPT = 16;

function keyOf({ type, source, data }: StoreEvent): string | undefined {
  const { variable, version, restarts } = (data ?? {}) as Readonly<Record<string, unknown>>;
  switch (type) {
    case "agent.started":
      return `${source}/started/${Number(restarts) % STARTS_KEPT}`;
    case "agent.suspended":
    case "agent.resumed":
    case "agent.stopped":
      return `${source}/status`;
    case "agent.applied":
      return `${source}/applied/${variable}`;
    case VERSION_CREATED:
      return `${type}/${variable}/${Number(version) % VERSIONS_KEPT}`;
    case SNAPSHOT:
    case ROSTER_SNAPSHOT:
      return type;
    default:
      return undefined;
  }
}

export const DURABLE_HISTORY_MODULES: readonly Module[] = hookModules([
  COMPACTION.add({ keyOf, peersOf: connectedMembers }),
]);

/** Further data for the event of an agent's start. */
export function restoredVersions(ctx: Context, { applied }: Checkpoint) {
  const versions = Object.values(applied).map(({ variable, version }) => [variable, version] as const);
  const isStated = versions.length > 0 && !ctx.hasDefect(OMITS_VERSIONS);
  return isStated ? { versions: Object.fromEntries(versions) } : undefined;
}

/** The agents that a user has stopped, by the newest snapshot among these events. */
export function stoppedAgentsIn(events: readonly StoreEvent[]): readonly string[] {
  const snapshots = events.filter(({ type }) => type === ROSTER_SNAPSHOT).sort((a, b) => a.atUs - b.atUs);
  return (snapshots.at(-1)?.data as { readonly stopped: readonly string[] } | undefined)?.stopped ?? [];
}

/**
 * For the agent manager: snapshots of what the Raft log has and the node's store lacks. A version never changes, so any
 * node may write it, also while there is no leader. A follower's roster can be out of date.
 */
export function missingSnapshots(ctx: Context, isLeader: boolean): readonly Publication[] {
  if (!isStoreAvailable(ctx)) return [];
  const [events, view] = [compactedEvents(ctx), localView(ctx)];
  const stored = new Set(rebuildHistory(events).map(({ variable, version }) => `${variable}:${version}`));
  const lacksVersion = variablesOf(view).some(({ spec, history }) =>
    history.some(({ version }) => !stored.has(`${spec.name}:${version}`)),
  );
  const stopped = ctx
    .tableEntries(AGENT_MANAGER)
    .flatMap(([agent, desired]) => (desired === "stopped" ? String(agent) : []));
  const lacksRoster = isLeader && stopped.sort().join() !== stoppedAgentsIn(events).join();
  return [
    ...(lacksVersion ? [snapshotOf(view)] : []),
    ...(lacksRoster ? [{ type: ROSTER_SNAPSHOT, source: AGENT_MANAGER, data: { stopped } }] : []),
  ];
}
