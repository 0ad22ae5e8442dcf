/** Reads the devices and the samples into what the Devices page shows. */

import type { Run } from "../../../analysis/run/run.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample, readMetric } from "../../../platform/cluster/index.ts";
import { manifest } from "../manifest.ts";
import { type DeviceReading, type EdgeSample, readDevices } from "../readings.ts";

type Lines = Readonly<Record<string, readonly (number | null)[]>>;

export interface DeviceRow extends Omit<DeviceReading, "link"> {
  /** Follows the network, because the agent notices a change only some time later. */
  readonly link: DeviceReading["link"] | "reconnecting";
  /** The second in which its last catch-up ended. */
  readonly caughtUpAtS: number | null;
  /** What its links have carried, both ways, the platform's own traffic included. */
  readonly linkBytes: number;
  readonly isCut: boolean;
}

export interface DevicesData {
  readonly devices: readonly DeviceRow[];
  readonly isRegression: boolean;
  readonly timeS: readonly number[];
  readonly battery: Lines;
  readonly accuracy: Lines;
  readonly team: Lines;
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios. */
    readonly devices: { readonly data: DevicesData | null };
  }
}

type Custom = { readonly accuracy?: { readonly mean: number } | null };

const devicesIn = (custom: unknown): EdgeSample => featureSample(custom, manifest.platformFeature.id);

function caughtUpAtS(samples: Run["samples"], { agent, catchUps }: DeviceReading): number | null {
  if (catchUps === 0) return null;
  const before = samples.findLast(
    ({ custom }) => (devicesIn(custom)[agent]?.catchUps ?? catchUps) < catchUps,
  );
  return (before?.atUs ?? 0) / 1_000_000;
}

function readPage({ world: { nodes, network, parameters }, samples }: Run): DevicesData {
  const cloud = nodes.slice(0, Number(parameters["cloudNodes"]));
  const devices = readDevices(nodes).map((device): DeviceRow => {
    const own = nodes.findIndex(({ name }) => name === device.node);
    const bytesWith = (other: number): number =>
      network.peek(own, other).bytes + network.peek(other, own).bytes;
    const linkBytes = nodes.reduce((sum, { index }) => sum + bytesWith(index), 0);
    const isCut = cloud.every(({ index }) => network.isCut(own, index));
    const link = isCut ? "offline" : device.link === "offline" ? "reconnecting" : device.link;
    return { ...device, linkBytes, isCut, link, caughtUpAtS: caughtUpAtS(samples, device) };
  });
  const shown = shownSamples(samples);
  const isRegression = readMetric(nodes) === "r2";
  const scale = isRegression ? 1 : 100;
  const lineOf = (factor: number, pick: (custom: Custom) => number | null | undefined) =>
    shown.map(({ custom }) => {
      const value = pick(custom as Custom) ?? null;
      return value === null ? null : value * factor;
    });
  const linesOf = (name: "battery" | "accuracy", factor: number): Lines =>
    Object.fromEntries(
      devices.map(({ agent }) => [agent, lineOf(factor, (custom) => devicesIn(custom)[agent]?.[name])]),
    );
  return {
    devices,
    isRegression,
    timeS: timeOf(shown),
    battery: linesOf("battery", 100),
    accuracy: linesOf("accuracy", scale),
    team: { "All agents": lineOf(scale, ({ accuracy }) => accuracy?.mean) },
  };
}

export function createDevicesView(): LiveView<"devices"> {
  return {
    name: "devices",
    render(run) {
      const isOn = run.world.scenario.features?.some(({ id }) => id === manifest.platformFeature.id) === true;
      return { data: isOn ? readPage(run) : null };
    },
  };
}
