/** Titles, descriptions and units of the process map's metrics. */

import { SECOND_US } from "../../../../engine/base/index.ts";
import type {
  DensityMeasure,
  DensityProbe,
  DensityScale,
  ProcessStatus,
} from "../../../../host/assigns/views.ts";
import { formatCount, formatDuration, formatNumber } from "../../../../web/widgets/format.ts";

export const MEASURE_TITLE: Readonly<Record<DensityMeasure, string>> = {
  state: "State",
  activity: "Messages per second",
  mailbox: "Mailbox length",
  age: "Age",
  handled: "Total messages",
  busy: "Utilisation",
  held: "Retained items",
};

/** What exactly is measured, under the menu and for screen readers. */
export const MEASURE_HINT: Readonly<Record<DensityMeasure, string>> = {
  state: "Each cell shows its highest-priority state: suspended, then running, ready, blocked, waiting.",
  activity: "Messages handled per virtual second, counted over the last half to one second.",
  mailbox: "Messages in the mailbox or about to be delivered.",
  age: "Virtual time since the process was spawned.",
  handled: "Messages and timeouts handled since the process was spawned.",
  busy: "Fraction of its lifetime that the process has spent running on a scheduler.",
  held: "Messages, links, monitors, aliases and buffered replies that a process retains.",
};

const UNIT: Readonly<Record<Exclude<DensityMeasure, "state" | "age" | "busy">, string>> = {
  activity: "messages/s",
  mailbox: "messages",
  handled: "messages",
  held: "items",
};

/** A value of a measure with its unit. */
export function valueText(measure: DensityMeasure, value: number): string {
  switch (measure) {
    case "state":
      return "";
    case "age":
      return formatDuration(Math.round(value * SECOND_US));
    case "busy":
      return formatNumber(value, "%");
    default:
      return formatNumber(value, value === 1 ? UNIT[measure].replace(/s(?=$|\/)/, "") : UNIT[measure]);
  }
}

/** The value a level from 0 to 1 of the scale stands for. */
export function valueAt(scale: DensityScale, share: number): number {
  return scale.max * (scale.curve === "root" ? share ** 2 : share);
}

export const STATES: readonly ProcessStatus[] = ["waiting", "blocked", "ready", "running", "suspended"];

export function statesText(states: DensityProbe["states"]): string {
  return STATES.filter((state) => (states[state] ?? 0) > 0)
    .map((state) => `${formatCount(states[state] ?? 0)} ${state}`)
    .join(", ");
}

/** A cell as one sentence, for the tooltip and for screen readers. */
export function probeLines(measure: DensityMeasure, probe: DensityProbe): readonly string[] {
  const { count, places, first, last, top } = probe;
  if (count === 0)
    return [places === 1 ? "No process here" : `No process in these ${formatCount(places)} slots`];
  if (count === 1 && top !== null) {
    const value = probe.most === null ? [] : [valueText(measure, probe.most)];
    const where = places === 1 ? "" : `, the only process in ${formatCount(places)} slots`;
    return [`${top.label} ${top.pid}${where}`, [top.status, ...value].join(", ")];
  }
  const head = `${formatCount(count)} of ${formatCount(places)} slots in use, ${first ?? ""} to ${last ?? ""}`;
  return [head, rangeText(measure, probe)];
}

function rangeText(measure: DensityMeasure, { least, mean, most, states }: DensityProbe): string {
  if (least === null || mean === null || most === null) return statesText(states);
  if (least === most) return `each ${valueText(measure, most)}`;
  return `${valueText(measure, least)} to ${valueText(measure, most)}, mean ${valueText(measure, mean)}`;
}
