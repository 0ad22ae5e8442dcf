/** The agents on devices as observers see them: for the page, the samples and `--summary`. */

import type { Node } from "#beam/kernel/index.ts";
import { type AgentState, readServerState, readTeam } from "#mabeam/platform/index.ts";
import { variablesOf } from "#mabeam/variables/index.ts";
import { memoryBytesOf } from "./model/budgets.ts";
import { type Device, deviceOf, type Meter, meterOf, shortageOf, taskShortageOf } from "./model/device.ts";

export interface DeviceReading
  extends Omit<Meter, "batteryMj">,
    Pick<Device, "jobsMj" | "messagesMj" | "unsentMessages"> {
  readonly agent: string;
  readonly node: string;
  readonly size: string;
  readonly link: "online" | "offline" | "catching up";
  /** The budget that keeps it from training, and from voting, at this moment. */
  readonly trainingLacks: "memory" | "battery" | null;
  readonly votingLacks: "memory" | "battery" | null;
  /** From 0 to 1. */
  readonly battery: number;
  readonly trainingBytes: number;
  readonly memoryBytes: number;
  readonly tasks: number;
  /** Committed versions of the variables that it has not applied. */
  readonly versionsBehind: number;
  readonly accuracy: number | null;
}

/** Those that have a process. */
export function readDevices(nodes: readonly Node[]): readonly DeviceReading[] {
  const team = readTeam(nodes);
  return team.placement.children.flatMap(({ id, node: index }): DeviceReading[] => {
    const node = nodes[index ?? -1];
    const agent = readServerState<AgentState>(node, id);
    const device = agent && deviceOf(agent);
    if (node === undefined || agent === undefined || device === undefined) return [];
    const { budget, isOnline, catchUp, jobsMj, messagesMj, unsentMessages } = device;
    const { batteryMj, ...counts } = meterOf(agent);
    const { applied, tasks, lastAccuracy } = agent.learnt;
    const behind = variablesOf(team).map(({ spec, version }) => version - (applied[spec.name]?.version ?? 0));
    return [
      {
        ...{ agent: id, node: node.name, size: budget.size },
        link: isOnline ? (catchUp === null ? "online" : "catching up") : "offline",
        trainingLacks: agent.training === null ? (taskShortageOf(agent, budget) ?? null) : null,
        votingLacks: shortageOf(agent, budget, "comparison") ?? null,
        battery: batteryMj / budget.batteryMj,
        trainingBytes: memoryBytesOf(agent, "task"),
        memoryBytes: budget.memoryBytes,
        versionsBehind: behind.reduce((sum, count) => sum + Math.max(0, count), 0),
        ...{ tasks, accuracy: lastAccuracy, ...counts },
        ...{ jobsMj, messagesMj, unsentMessages },
      },
    ];
  });
}

/** By agent. */
export type EdgeSample = Readonly<Record<string, Pick<DeviceReading, "battery" | "accuracy" | "catchUps">>>;

export function takeEdgeSample(nodes: readonly Node[]): EdgeSample {
  return Object.fromEntries(
    readDevices(nodes).map(({ agent, battery, accuracy, catchUps }) => [
      agent,
      { battery, accuracy, catchUps },
    ]),
  );
}
