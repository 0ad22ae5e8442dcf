/** A catch-up brings the agent up to date, and it ends. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { agentsUp, readVariables, variablesOf } from "#mabeam/variables/index.ts";
import { syncUsOf } from "../model/budgets.ts";
import { deviceOf, meterOf, shortageOf } from "../model/device.ts";
import { syncPauseUs, syncTimeoutUs } from "../model/sync.ts";
import { deviceChecker, type Turn } from "./device-checker.ts";

const source = "Offline training";

type Returned = { readonly versions: readonly (readonly [string, number])[]; readonly syncs: number };

const isCurrent = deviceChecker<Returned>(
  {
    id: "edge_caught_up_is_current",
    title:
      "An agent that has caught up has merged a cloud model, and every version committed before its link returned.",
    source,
    appliesTo: ({ catchUp }) => catchUp !== null,
  },
  ({ world, agent, before, device, note }) => {
    const { syncs } = meterOf(agent);
    if (device.catchUp !== null) {
      if (note !== undefined || before === undefined || deviceOf(before)?.catchUp !== null) return { note };
      const versions = variablesOf(readVariables(world.nodes)).map(
        ({ spec, version }) => [spec.name, version] as const,
      );
      return { note: { versions, syncs } };
    }
    if (note === undefined || !device.isOnline) return {};
    if (syncs === note.syncs) return { problem: "has caught up without exchanging its model" };
    const old = note.versions.find(([name, version]) => (agent.learnt.applied[name]?.version ?? 0) < version);
    return { problem: old && `has caught up without version ${old[1]} of ${old[0]}` };
  },
);

/** For the Raft learner to follow, and for the versions to be read and applied. */
const CATCH_UP_US = 2_000_000;
const BACKLOG_MAX_US = 500_000;

function isSound(node: Node): boolean {
  const { up, paused, slowness, disk, clock } = node;
  if (!up || paused || slowness > 1 || disk.mode !== "ok" || disk.syncUs > 0 || (clock?.driftPpm ?? 0) !== 0)
    return false;
  return node
    .processes()
    .every((one) => one.suspensions === 0 && !one.isHung && one.rare?.isPinched !== true);
}

function isClear({ network }: WorldView, from: Node, to: Node, nowUs: number): boolean {
  const link = network?.peek(from.index, to.index);
  if (link === undefined || link.cut || link.clog !== undefined || link.impairment !== undefined)
    return false;
  return link.model.lossPpm === 0 && link.lastArrivalUs <= nowUs + BACKLOG_MAX_US;
}

/** The premise of liveness. When in doubt it does not hold. */
function canCatchUp({ world, node, agent, device }: Turn<number>): boolean {
  const involved = [...world.nodes.slice(0, device.cloudNodes), node];
  const peers = agentsUp(readVariables(world.nodes)).filter((peer) => peer.node < device.cloudNodes);
  return (
    shortageOf(agent, device.budget, "sync") === undefined &&
    readLeader(world.nodes) !== undefined &&
    peers.length > 0 &&
    peers.every((peer) => world.nodes[peer.node]?.names.has(peer.agent)) &&
    involved.every((a) => involved.every((b) => a === b || isClear(world, a, b, node.nowUs))) &&
    involved.every(isSound)
  );
}

/** Its note is since when the agent could have caught up. */
const ends = deviceChecker<number>(
  {
    id: "edge_catches_up",
    title:
      "Liveness: a device with a working link and enough charge catches up within one sync retry and 2 s.",
    source,
    appliesTo: ({ catchUp }) => catchUp !== null,
  },
  (turn) => {
    const { world, node, agent, device, note } = turn;
    if ((device.isOnline && device.catchUp === null) || !canCatchUp(turn)) return {};
    const { budget } = device;
    const inputsUs = (world.inputs ?? []).reduce(
      (last, { atUs }) => (atUs <= node.nowUs ? Math.max(last, atUs) : last),
      0,
    );
    const sinceUs = Math.max(note ?? node.nowUs, inputsUs);
    const retryUs = Math.max(syncPauseUs(agent, budget), syncTimeoutUs(agent, budget));
    const limitUs = CATCH_UP_US + retryUs + syncUsOf(agent, budget);
    if (node.nowUs - sinceUs <= limitUs) return { note: sinceUs };
    return { problem: `has had a working link for ${Math.round(limitUs / 1_000)} ms and has not caught up` };
  },
);

export const CATCH_UP_CHECKERS: readonly Checker[] = [isCurrent, ends];
