/** Joins the actions that one press of a button has sent, so that they are told as one fault with one cure. */

import type { Member } from "./episodes.ts";
import type { FollowedAction } from "./history.ts";
import type { Response } from "./incident.ts";

/** Keeps the order of the presses' first actions. */
export function joinPresses(members: readonly Member[]): readonly Member[] {
  const presses = Map.groupBy(members, ({ action }) => action.note.press);
  return [...presses.values()].flatMap((parts) => {
    if (parts.length === 1) return parts;
    const faults = parts.filter(({ action }) => action.role === "fault");
    const standing = faults.filter(({ action }) => action.endedUs === Infinity);
    const cures = [...new Set(faults.flatMap(({ cure }) => cure ?? []))].sort((a, b) => a.atUs - b.atUs);
    return {
      action: joinActions(parts.map(({ action }) => action)),
      cure: standing.length === 0 && cures.length > 0 ? joinActions(cures) : undefined,
      overUs: Math.max(...parts.map(({ overUs }) => overUs)),
    };
  });
}

/** The last fault names the whole. The commands beside it, such as a proposal that the fault is to interrupt, only set the scene. */
function joinActions(parts: readonly FollowedAction[]): FollowedAction {
  const [first, last] = [parts[0], parts.at(-1)] as [FollowedAction, FollowedAction];
  const lead = parts.findLast(({ role }) => role === "fault") ?? last;
  // A partition completes the cuts before it, and needs the same repairs.
  const told = parts.filter(
    ({ role, effect }) => role === lead.role && (effect !== "cut" || lead.effect !== "partition"),
  );
  const findLatestUs = (field: "endedUs" | "doneUs" | "settledUs"): number =>
    Math.max(...told.map((one) => one[field]));
  return {
    ...lead,
    parts,
    atUs: first.atUs,
    nodes: last.nodes,
    lostNodes: [...new Set(told.flatMap(({ lostNodes }) => lostNodes))],
    affectsClients: parts.some(({ affectsClients }) => affectsClients),
    endedUs: findLatestUs("endedUs"),
    doneUs: findLatestUs("doneUs"),
    settledUs: findLatestUs("settledUs"),
    cluster: {
      responses: joinResponses(told.flatMap(({ cluster }) => cluster.responses)),
      phase: told.find(({ cluster }) => cluster.phase !== null)?.cluster.phase ?? null,
    },
  };
}

/** One failover covers the agents of all nodes, and what several parts needed is told once. */
function joinResponses(responses: readonly Response[]): readonly Response[] {
  const joined = new Map<string, Response>();
  for (const one of responses) {
    const key = one.kind === "failover" || one.kind === "rejoin" ? one.kind : JSON.stringify(one);
    const earlier = joined.get(key);
    if (earlier !== undefined && "agents" in earlier && "agents" in one)
      joined.set(key, {
        ...one,
        atUs: earlier.atUs === null || one.atUs === null ? null : Math.max(earlier.atUs, one.atUs),
        agents: earlier.agents + one.agents,
        nodes: [...new Set([...earlier.nodes, ...one.nodes])],
      });
    else joined.set(key, one);
  }
  return [...joined.values()];
}

/** The actions that a joined one stands for, or else the action itself. */
export function listParts(action: FollowedAction | undefined): readonly FollowedAction[] {
  return action === undefined ? [] : (action.parts ?? [action]);
}
