/** The faults and cures that the fault buttons offer in the cluster's present state. */

import type { Offer, Offers, Toggle } from "#analysis/cluster/offers.ts";
import { partitionOf } from "#analysis/cluster/partition.ts";
import type { ClusterPictureData, PictureAgent } from "#analysis/cluster/picture-data.ts";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { readSurge } from "#analysis/cluster/surge.ts";
import { listCures, listStanding } from "#analysis/faults/fault.ts";
import { settingText, variableWords } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName, pluralize } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import {
  isAboutOwnSystem,
  ownTeamOf,
  readClientFigures,
  readDriftedDigits,
  readStatus,
  readVariablesInForce,
} from "#mabeam/platform/index.ts";
import type { Action } from "#worker/protocol.ts";

export type { Offer, Offers };

export function readOffers(
  run: Run,
  status = readStatus(run.world),
  picture = readClusterPicture(run, status),
): Offers {
  const { world } = run;
  const [traffic, handwriting, crash] = [
    trafficToggle(world),
    handwritingToggle(world),
    crashToggle(picture),
  ];
  const slow = slowToggle(run);
  const { features = [], presetFeatures = [] } = world.scenario;
  const own = features.flatMap((feature) => feature.offers?.(world.nodes) ?? []);
  const lead = presetFeatures.some(({ offers }) => offers) ? own.shift() : undefined;
  const offers: Offers = {
    ...{ traffic, handwriting, crash, slow },
    ...(lead && { lead }),
    kill: killOffer(picture),
    faults: [
      ...own.filter(({ isCure }) => !isCure),
      ...otherFaults(picture),
      ...(slow.isReverse ? [] : [slow]),
      ...forcedExtreme(world),
    ],
    cures: [...listOtherCures(run, [traffic, handwriting, crash]), ...own.filter(({ isCure }) => isCure)],
    isStarting: status.word === "Starting",
  };
  return world.scenario.ownSystem?.aimOffers(run, picture, offers) ?? offers;
}

export function trafficToggle({ nodes }: World): Toggle | null {
  const surge = readSurge(nodes);
  if (surge === undefined) return null;
  const { factor, perSecond, isOn, start, end } = surge;
  const restore = isOn ? readClientFigures(nodes)?.restorePattern : undefined;
  const rate = perSecond
    ? `${pluralize(perSecond[isOn ? "normal" : "surge"], "request")} a second`
    : `${isOn ? "" : `${factor} times `}their normal traffic`;
  return {
    title: isOn ? "End the surge" : `${factor}× traffic`,
    description: `The clients send ${restore ? "their usual, varying traffic" : rate}`,
    action: isOn ? (restore ?? end) : start,
    isReverse: isOn,
  };
}

function handwritingToggle({ nodes, parameters }: World): Toggle | null {
  const drifted = !ownTeamOf(nodes[0]) && readDriftedDigits(nodes, parameters);
  if (!drifted) return null;
  const isReverse = drifted.length > 0;
  if (!isReverse && isAboutOwnSystem(nodes)) return null;
  return {
    title: `${isReverse ? "Restore" : "Change"} the handwriting`,
    description: isReverse
      ? "All digits are upright again"
      : "All digits slant, and the models have to learn them again",
    action: { kind: isReverse ? "restore_handwriting" : "change_handwriting", target: "network" },
    isReverse,
  };
}

export function slowToggle({ faults }: Run): Toggle {
  const action = { kind: "slow_machines", target: "network", factor: 2 } as const;
  const cure = listStanding(faults).find((one) => one.action.kind === action.kind)?.cure;
  return cure
    ? { ...cure, description: "They return to full speed", isReverse: true }
    : { title: "Slow the machines", description: "All of them run at half speed", action, isReverse: false };
}

/** While any node is down, it restarts that. */
function crashToggle(picture: ClusterPictureData): Toggle {
  const crash = {
    title: "Crash the leader",
    description: "Its machine orders every decision",
    ...aimAtLeader(picture),
  };
  return restartToggle(picture) ?? { ...crash, isReverse: false };
}

/** It goes by the state, because a node also stops by itself when its root supervisor gives up. */
export function restartToggle({ nodes, outside }: ClusterPictureData): Toggle | undefined {
  const target = [...nodes, outside].find((node) => node?.status === "down")?.name;
  if (target === undefined) return undefined;
  const action = { kind: "restart_node", target } as const;
  return {
    title: `Restart ${target}`,
    description: "The machine starts again from its disk",
    action,
    isReverse: true,
  };
}

/** The part of an offer that hits the leader, or crashes it. */
export function aimAtLeader(
  { nodes, leader }: ClusterPictureData,
  hit: (target: string, node: number) => Action | null = (target) => ({ kind: "crash_node", target }),
): Pick<Offer, "action" | "leader"> {
  const name = nodes[leader ?? -1]?.name;
  return leader === null || name === undefined
    ? { action: null }
    : { action: hit(name, leader), leader: name };
}

/** Forces the first numeric live variable to the end of its range that is further from its value. */
function forcedExtreme({ nodes, scenario }: World): readonly Offer[] {
  const variable = readVariablesInForce(nodes).find(
    ({ isLive, spec }) => isLive && "min" in spec && spec.metric,
  );
  if (variable === undefined || !("min" in variable.spec)) return [];
  const { min, max, scale } = variable.spec;
  const value =
    Number(variable.value) > (scale === "log" ? Math.sqrt(min * max) : (min + max) / 2) ? min : max;
  return [
    {
      title: `Force ${settingText(variableWords(scenario, variable.name), String(value))}`,
      description: "An extreme value, with no trial and no vote",
      action: { kind: "force", target: variable.name, value },
    },
  ];
}

export function workingNodes({ nodes }: ClusterPictureData): readonly number[] {
  return nodes.flatMap(({ status, isExtra, isCutOff }, i) =>
    status === "up" && !isExtra && !isCutOff ? i : [],
  );
}

function healthyAgents(picture: ClusterPictureData): readonly PictureAgent[] {
  const working = workingNodes(picture);
  return picture.agents.filter(
    ({ status, node, isHung, byzantine }) =>
      status === "running" && working.includes(node) && !isHung && !byzantine,
  );
}

/** A second press takes another agent, so that it shows in the picture too. */
export function killOffer(picture: ClusterPictureData): Offer {
  const agents = healthyAgents(picture);
  const agent = agents.find(({ isRestarted }) => !isRestarted) ?? agents[0];
  return {
    title: "Kill an agent",
    description: "Its supervisor has to start it again",
    action: agent
      ? { kind: "kill_process", target: `${nodeName(agent.node)}:${agent.name}`, reason: "kill" }
      : null,
  };
}

function otherFaults(picture: ClusterPictureData): readonly Offer[] {
  const { nodes, leader } = picture;
  const working = workingNodes(picture);
  const followers = working.filter((node) => node !== leader);
  const minority = followers.slice(-Math.max(1, Math.floor((working.length - 1) / 2)));
  const [agent] = healthyAgents(picture);
  const on = (node: number | null | undefined, action: (name: string) => Action): Action | null =>
    node == null ? null : action(nodeName(node));
  const unhung = [...followers, ...working].find((node) => nodes[node]?.hung.length === 0);
  // While a node is down, the button of this fault restarts it.
  const crash = {
    title: "Crash the leader too",
    description: "Another machine is down already",
    ...aimAtLeader(picture),
  };
  return [
    ...(crashToggle(picture).isReverse ? [crash] : []),
    {
      title: "Cut off the leader",
      description: "A partition: its machine runs on, but reaches no other",
      ...aimAtLeader(picture, (_, node) => (followers.length === 0 ? null : partitionOf([node]))),
    },
    {
      title: "Cut off a minority",
      description: "The leader keeps its majority. On the Overview, you can also drag across links.",
      action: working.length < 3 ? null : partitionOf(minority),
    },
    {
      title: "Pause the leader's machine",
      description: "It freezes, as in a long garbage collection",
      ...aimAtLeader(picture, (target) => ({ kind: "pause_node", target })),
    },
    {
      title: "Kill the leader's Raft process",
      description: "The machine and its agents run on",
      ...aimAtLeader(picture, (name) => ({
        kind: "kill_process",
        target: `${name}:consensus`,
        reason: "kill",
      })),
    },
    {
      title: "Hang a service",
      description: "A config server stays alive, but answers nothing",
      action: on(unhung, (name) => ({ kind: "hang_process", target: `${name}:config_server` })),
    },
    {
      title: "Make an agent Byzantine",
      description: "It forges its measurements and votes the other way",
      action: agent ? { kind: "set_agent_behaviour", target: agent.name, behaviour: "forging" } : null,
    },
  ];
}

/** The cures of all standing faults, except those that these buttons offer. */
export function listOtherCures({ faults }: Run, toggles: readonly (Toggle | null)[]): readonly Offer[] {
  return listCures(faults)
    .filter(({ title }) => !toggles.some((one) => one?.title === title))
    .map(({ title, label, action }) => ({ title, description: `Ends “${label}”`, action }));
}
