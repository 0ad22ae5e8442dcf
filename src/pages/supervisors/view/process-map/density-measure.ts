/**
 * The measures of the process map: the value of one process, and how the values of a cell become one colour.
 *
 * Activity is measured by sampling each process's count of handled messages. The rate is the difference from a sample taken
 * about 0.5 to 1 virtual seconds ago. A process spawned since then counts from 0.
 */

import { SECOND_US } from "../../../../engine/base/index.ts";
import type { Node, Process } from "../../../../engine/kernel/index.ts";
import { DENSITY_STATES, type DensityMeasure, type DensityScale } from "../../../../host/assigns/density.ts";
import type { ProcessStatus } from "../../../../host/assigns/views.ts";
import { statusOf } from "../../../../host/views/process-facts.ts";
import { busyPercentOf, heldBy } from "../processes/process-figures.ts";

export type ValueOf = (process: Process) => number;

/** A new sample is taken when the newest is this old. */
const COUNT_EVERY_US = 500_000;

const CURVE: Readonly<Record<DensityMeasure, DensityScale["curve"]>> = {
  state: "linear",
  activity: "root",
  mailbox: "root",
  age: "linear",
  handled: "root",
  busy: "linear",
  held: "root",
};

const OF: Readonly<Record<DensityMeasure, DensityScale["of"]>> = {
  state: "rarest",
  activity: "mean",
  mailbox: "largest",
  age: "mean",
  handled: "mean",
  busy: "mean",
  held: "largest",
};

export function shapeOf(measure: DensityMeasure): Pick<DensityScale, "curve" | "of"> {
  return { curve: CURVE[measure], of: OF[measure] };
}

const STATE_CODES = new Map<ProcessStatus | null, number>(DENSITY_STATES.map((state, code) => [state, code]));

export function stateCode(process: Process): number {
  return STATE_CODES.get(statusOf(process)) ?? 0;
}

/** A sample of the handled-message counts, by node and slot. */
interface Count {
  readonly atUs: number;
  readonly handled: readonly Uint32Array[];
  readonly serials: readonly Uint32Array[];
}

export class Activity {
  #older: Count | undefined;
  #newer: Count | undefined;

  /** Takes a new sample if one is due. Call it before reading values. */
  refresh(nodes: readonly Node[], nowUs: number): void {
    if (this.#newer !== undefined && nowUs - this.#newer.atUs < COUNT_EVERY_US) return;
    this.#older = this.#newer;
    this.#newer = countHandled(nodes, nowUs);
    this.#older ??= this.#newer;
  }

  /** Virtual time since the sample on which the rates are based. */
  windowUs(nowUs: number): number {
    return nowUs - (this.#older?.atUs ?? nowUs);
  }

  /** Messages per virtual second. */
  worth(nowUs: number): ValueOf {
    const windowUs = this.windowUs(nowUs);
    const { handled, serials } = this.#older ?? { handled: [], serials: [] };
    if (windowUs <= 0) return () => 0;
    const perSecond = SECOND_US / windowUs;
    return ({ pid, handled: now }) => {
      const isSame = serials[pid.node]?.[pid.slot] === pid.serial;
      const before = isSame ? (handled[pid.node]?.[pid.slot] ?? 0) : 0;
      return (now - before) * perSecond;
    };
  }
}

function countHandled(nodes: readonly Node[], atUs: number): Count {
  const handled: Uint32Array[] = [];
  const serials: Uint32Array[] = [];
  for (const node of nodes) {
    const counts = new Uint32Array(node.slots.length);
    const owners = new Uint32Array(node.slots.length);
    for (const process of node.slots) {
      if (process === undefined) continue;
      counts[process.pid.slot] = process.handled;
      owners[process.pid.slot] = process.pid.serial;
    }
    handled.push(counts);
    serials.push(owners);
  }
  return { atUs, handled, serials };
}

/** The value of a process in the unit of the measure: messages/s, messages, s, messages, %, entries; a state's code. */
export function valueFor(measure: DensityMeasure, nowUs: number, activity: Activity): ValueOf {
  switch (measure) {
    case "state":
      return stateCode;
    case "activity":
      return activity.worth(nowUs);
    case "mailbox":
      return (process) => process.mailboxLength;
    case "age":
      return (process) => (nowUs - process.spawnedAtUs) / SECOND_US;
    case "handled":
      return (process) => process.handled;
    case "busy":
      return (process) => busyPercentOf(process, nowUs);
    case "held":
      return heldBy;
  }
}

/** Rounds up to the next of 1, 2, 5, 10 …; returns 1 for a value that is not positive. */
export function niceAbove(value: number): number {
  if (!(value > 0)) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  const steps = [1, 2, 5, 10].map((step) => step * power);
  return steps.find((step) => step >= value * (1 - 1e-9)) ?? 10 * power;
}
