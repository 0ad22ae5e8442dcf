/** Reads the devices and the samples into what the Devices page shows. */

import type { Run } from "../../../analysis/run/run.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { readMetric } from "../../platform/index.ts";
import { manifest } from "../manifest.ts";
import { type DeviceReading, type EdgeSample, readDevices } from "../readings.ts";

type Lines = Readonly<Record<string, readonly (number | null)[]>>;

export interface DeviceRow extends DeviceReading {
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

type Custom = { readonly extension?: EdgeSample; readonly accuracy?: { readonly mean: number } | null };

function readPage({ world: { nodes, network }, samples }: Run): DevicesData {
  const devices = readDevices(nodes).map((device) => {
    const own = nodes.findIndex(({ name }) => name === device.node);
    const bytesWith = (other: number): number =>
      network.peek(own, other).bytes + network.peek(other, own).bytes;
    const linkBytes = nodes.reduce((sum, { index }) => sum + bytesWith(index), 0);
    return { ...device, linkBytes, isCut: network.isCut(own, 0) };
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
      devices.map(({ agent }) => [agent, lineOf(factor, ({ extension }) => extension?.[agent]?.[name])]),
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
    render: (run) => ({ data: run.world.scenario.id === manifest.id ? readPage(run) : null }),
  };
}
