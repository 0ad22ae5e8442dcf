/** Sums up the agents of each device, and says what its link and its budgets have done to it. */

import { nodeName } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Action } from "#worker/protocol.ts";
import type { CatchUpRow, DeviceLink, DevicesData } from "../view/devices-view.ts";

/** A queue that is longer than this delays votes and versions visibly. */
export const CONGESTED_US = 1_000_000;

/** Of several agents, the one that is worst off gives the battery and the version; their tasks add up. */
export interface DeviceState extends DeviceLink {
  readonly agents: readonly string[];
  readonly battery: number | null;
  readonly versionsBehind: number;
  readonly unsyncedTasks: number;
  readonly lacks: "memory" | "battery" | null;
  readonly isCatchingUp: boolean;
  readonly caughtUp: CatchUpRow | undefined;
}

export function deviceStates({ links, devices, catchUps }: DevicesData): readonly DeviceState[] {
  return links.map((link) => {
    const own = devices.filter(({ node }) => node === link.node);
    const latest = own.flatMap(({ agent }) => catchUps.findLast((one) => one.agent === agent) ?? []);
    const last = latest.toSorted((a, b) => a.atUs - b.atUs).at(-1);
    return {
      ...link,
      agents: own.map(({ agent }) => agent),
      battery: own.length === 0 ? null : Math.min(...own.map(({ battery }) => battery)),
      versionsBehind: Math.max(0, ...own.map(({ versionsBehind }) => versionsBehind)),
      unsyncedTasks: own.reduce((sum, { unsyncedTasks }) => sum + unsyncedTasks, 0),
      lacks: own.find(({ trainingLacks }) => trainingLacks !== null)?.trainingLacks ?? null,
      isCatchingUp: !link.isCut && own.some((row) => row.link !== "online"),
      caughtUp: last && { ...last, tasks: latest.reduce((sum, { tasks }) => sum + tasks, 0) },
    };
  });
}

/** The most urgent first. A device without trouble has none. */
function troubleOf(device: DeviceState): readonly [urgency: number, text: string] | undefined {
  const { node, isUp, isCut, isCatchingUp, agents, lacks, versionsBehind, backlogUs } = device;
  const behind = versionsBehind > 0 ? ` and is ${counted(versionsBehind, "version")} behind` : "";
  if (!isUp) return [0, `${node} is down`];
  if (agents.length === 0) return isCut ? [1, `${node} has no link, so its agent cannot start`] : undefined;
  if (isCut)
    return [
      1,
      lacks === null
        ? `${node} has no link: it keeps training offline${behind}`
        : `${node} has no link and too little ${lacks} to train${behind}`,
    ];
  if (isCatchingUp) return [2, `${node} is catching up${behind}`];
  if (lacks !== null) return [3, `${node} has too little ${lacks} to train`];
  return backlogUs > CONGESTED_US ? [4, `the link of ${node} is congested`] : undefined;
}

export function outcomeOf(data: DevicesData): TopicOutcome {
  const devices = deviceStates(data);
  if (!data.isCloudUp)
    return {
      tone: "bad",
      text: "The cloud has lost its quorum, so no device can get a new version of the settings.",
    };
  const cut = devices.filter(({ isCut }) => isCut).length;
  if (cut > 1)
    return {
      tone: "warning",
      text: `${cut} of ${devices.length} devices have no link to the cloud, so they miss new versions of the settings.`,
    };
  const all = devices
    .map(troubleOf)
    .filter((one) => one !== undefined)
    .sort((a, b) => a[0] - b[0]);
  // An outage is told alone, so that another device's budget is not taken for its effect.
  const outages = all.filter(([urgency]) => urgency <= 2);
  const troubles = outages.length > 0 ? outages : all;
  if (troubles.length > 0) {
    const more = troubles.length > 2 ? ` (${troubles.length - 2} more in trouble)` : "";
    const text = `${troubles
      .slice(0, 2)
      .map(([, one]) => one)
      .join("; ")
      .replace(/^the/, "The")}${more}.`;
    return { tone: troubles[0]?.[0] === 2 ? "pending" : "warning", text };
  }
  const last = data.catchUps.at(-1);
  const device = devices.find(({ agents }) => last !== undefined && agents.includes(last.agent));
  if (device?.caughtUp === undefined)
    return {
      tone: "neutral",
      text: "Each device trains on its own battery, and gets new versions of the settings from the cloud over a slow link.",
    };
  const { durationUs, tasks } = device.caughtUp;
  return {
    tone: "good",
    text: `${device.node} caught up in ${formatDuration(durationUs)} once its link was back: it got the current settings and merged ${counted(tasks, "task")} trained offline.`,
  };
}

/** Whether the outcome covers every node that is not up, so that the line above it need not. `states` is by node index. */
export function tellsLostNodes({ isCloudUp, links }: DevicesData, states: readonly string[]): boolean {
  const lost = states.flatMap((state, index) => (state === "up" ? [] : { state, name: nodeName(index) }));
  const isTold = ({ state, name }: (typeof lost)[number]): boolean => {
    const link = links.find(({ node }) => node === name);
    return link !== undefined && (state === "cut_off" ? link.isCut : state === "down" && lost.length === 1);
  };
  return isCloudUp && lost.every(isTold);
}

/** Two values of a setting that the user alone may change, too small to matter. Each differs from the one before. */
const WEIGHT_DECAYS = [0.000_1, 0.000_2] as const;

/** An outage shows only if the cloud moves on meanwhile, and the agents' own search may not change anything for a while. */
export function nextStep(data: DevicesData): { readonly label: string; readonly actions: readonly Action[] } {
  const cut = data.links.find(({ isCut }) => isCut);
  if (cut !== undefined)
    return { label: `Bring ${cut.node} online`, actions: [{ kind: "regain_coverage", target: cut.node }] };
  const target = data.links[Math.floor(data.links.length / 2)]?.node ?? "";
  const value = WEIGHT_DECAYS[data.weightDecay === WEIGHT_DECAYS[0] ? 1 : 0];
  return {
    label: `Cut off ${target} and change a setting`,
    actions: [
      { kind: "lose_coverage", target },
      { kind: "propose", target: "weight_decay", value },
    ],
  };
}
