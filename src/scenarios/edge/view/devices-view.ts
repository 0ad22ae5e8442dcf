/** Reads the devices into what the Devices page shows. */

import type { Run } from "#analysis/run/run.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import { memberNodes, readTeam } from "#mabeam/platform/index.ts";
import { variableOf, variablesOf } from "#mabeam/variables/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import type { EdgeParameters } from "../feature.ts";
import { manifest } from "../manifest.ts";
import { budgetOf } from "../model/budgets.ts";
import { type DeviceReading, readDevices } from "../readings.ts";

const START_UP_MAX_US = 2_500_000;

export interface DeviceRow extends Omit<DeviceReading, "link"> {
  /** Follows the network, because the agent notices a change only some time later. */
  readonly link: DeviceReading["link"] | "reconnecting";
  /** What its links have carried, both ways, the platform's own traffic included. */
  readonly linkBytes: number;
}

export interface DeviceLink {
  readonly node: string;
  readonly size: string;
  readonly isUp: boolean;
  readonly isCut: boolean;
  /** The longest queue on its links to and from the cloud. */
  readonly backlogUs: number;
}

export interface CatchUpRow {
  readonly agent: string;
  readonly atUs: number;
  readonly durationUs: number;
  readonly tasks: number;
}

export interface DevicesData {
  readonly cloud: readonly { readonly node: string; readonly isUp: boolean; readonly isLeader: boolean }[];
  readonly isCloudUp: boolean;
  /** In the first seconds of a run, until an agent on each device has trained. */
  readonly isStarting: boolean;
  /** Starts at 1, and grows by one with each new version of any variable. */
  readonly version: number;
  readonly weightDecay: unknown;
  /** One for each device, whether or not an agent runs on it. */
  readonly links: readonly DeviceLink[];
  /** The latest of each agent, oldest first. */
  readonly catchUps: readonly CatchUpRow[];
  readonly devices: readonly DeviceRow[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios. */
    readonly devices: { readonly data: DevicesData | null };
  }
}

function readNetwork({ world }: Run): Pick<DevicesData, "cloud" | "isCloudUp" | "links"> {
  const { nodes, network, parameters, nowUs } = world;
  const cloud = nodes.slice(0, Number((parameters as EdgeParameters).cloudNodes));
  const links = memberNodes(nodes)
    .slice(cloud.length)
    .map(({ name, index: own, up }): DeviceLink => {
      const ways = cloud.flatMap(({ index }) => [network.peek(own, index), network.peek(index, own)]);
      return {
        node: name,
        size: budgetOf(parameters, own)?.size ?? "",
        isUp: up,
        isCut: cloud.every(({ index }) => network.isCut(own, index)),
        backlogUs: Math.max(0, ...ways.map(({ busyUntilUs }) => busyUntilUs - nowUs)),
      };
    });
  const quorum = readQuorumStatus(world);
  return {
    links,
    cloud: cloud.map(({ name, up, index }) => ({ node: name, isUp: up, isLeader: quorum?.leader === index })),
    isCloudUp: quorum?.state !== "lost" && cloud.some(({ up }) => up),
  };
}

function withCatchUps(known: readonly CatchUpRow[], events: readonly DomainEvent[]): readonly CatchUpRow[] {
  return events
    .filter((event) => event.name === "edge.caught_up")
    .reduce((rows, { atUs, data }) => {
      const { agent, durationUs, tasks } = data;
      return [...rows.filter((row) => row.agent !== agent), { agent, atUs, durationUs, tasks }];
    }, known);
}

function readPage(run: Run, catchUps: readonly CatchUpRow[]): DevicesData {
  const { nodes, network, nowUs } = run.world;
  const topology = readNetwork(run);
  const team = readTeam(nodes);
  const devices = readDevices(nodes).map((device): DeviceRow => {
    const own = nodes.findIndex(({ name }) => name === device.node);
    const bytesWith = (other: number): number =>
      network.peek(own, other).bytes + network.peek(other, own).bytes;
    const linkBytes = nodes.reduce((sum, { index }) => sum + bytesWith(index), 0);
    const isCut = topology.links.some((one) => one.node === device.node && one.isCut);
    const link = isCut ? "offline" : device.link === "offline" ? "reconnecting" : device.link;
    return { ...device, linkBytes, link };
  });
  return {
    ...topology,
    version: variablesOf(team).reduce((sum, { version }) => sum + version - 1, 1),
    weightDecay: variableOf(team, "weight_decay")?.value ?? null,
    isStarting:
      nowUs < START_UP_MAX_US &&
      !topology.links.every(({ node }) => devices.some((row) => row.node === node && row.tasks > 0)),
    catchUps,
    devices,
  };
}

export function createDevicesView(): LiveView<"devices"> {
  let catchUps: readonly CatchUpRow[] = [];
  let eventsRead: number | undefined;
  return {
    name: "devices",
    render(run) {
      const isOn = run.world.scenario.features?.some(({ id }) => id === manifest.platformFeature.id) === true;
      const { domain } = run;
      catchUps = withCatchUps(
        catchUps,
        eventsRead === undefined ? domain.withArchive() : domain.since(eventsRead),
      );
      eventsRead = domain.count;
      return { data: isOn ? readPage(run, catchUps) : null };
    },
  };
}
