/**
 * Finds the injected fault behind something that did not arrive.
 *
 * Invariant: a fault is named only if it was in force at the time, on the nodes, link or process in question.
 */

import { nodeName } from "../../engine/base/index.ts";
import type { Outage } from "../../engine/world/connections.ts";
import { type Action, isSameAction } from "../../engine/world/faults/action.ts";
import { parseWays } from "../../engine/world/faults/targets.ts";
import type { InputNote } from "../run/input-note.ts";
import { type Cause, lastOf, type Past } from "./past.ts";

/** `observer` has heard nothing from `silent`, or from its process of this name, up to `atUs`. */
export interface Silence {
  readonly silent: number;
  readonly observer: number;
  readonly atUs: number;
  readonly process?: string;
}

/** A timeout can still expire this long after its fault has ended, while the nodes reconnect. */
const AFTERMATH_US = 1_000_000;
/** A process that is killed is back at once, but what it has lost is missed for this long. */
const RESTART_US = 3_000_000;

const SLOWS_NODE = ["slow_node", "storage", "clock"];
const IMPAIRS_LINK = ["loss", "link_quality", "clog_link"];
const ENDS_PROCESS = ["kill_process", "exit_process"];
const STALLS_PROCESS = ["suspend_process", "hang_process", "flood_process", "limit_process"];

/** Of faults that silence a node for certain, one that is still in force and began first; else one that makes silence likely. */
export function faultBehind(past: Past, silence: Silence): Cause | undefined {
  const { silent, observer, atUs, process } = silence;
  const ends = [nodeName(silent), nodeName(observer)];
  const outages = outagesAround(past, silence).filter(({ isOver }) => !isOver);
  const certain = (untilUs: number): Cause | undefined => {
    const pauses = inForce(
      past,
      [untilUs, atUs],
      ({ kind, target }) => kind === "pause_node" && ends.includes(target),
    );
    const [first] = [
      ...outages.filter((outage) => endOf(past, outage) >= untilUs),
      ...pauses.map(({ record, number }) => ({ atUs: record.atUs, inputSeq: number })),
    ].sort((a, b) => a.atUs - b.atUs);
    // A node halts by itself when its root supervisor gives up.
    return first?.inputSeq === 0 ? lastOf(past, "otp.supervisor_gave_up", { node: silent }) : first?.inputSeq;
  };
  const isLikely = ({ kind, target }: Action): boolean =>
    SLOWS_NODE.includes(kind)
      ? ends.includes(target)
      : IMPAIRS_LINK.includes(kind) && isOnLink(past, target, silence);
  return (
    certain(atUs) ??
    (process === undefined ? undefined : faultOfProcess(past, { name: process, node: silent, atUs })) ??
    certain(atUs - AFTERMATH_US) ??
    inForce(past, [atUs - AFTERMATH_US, atUs], isLikely).at(-1)?.number
  );
}

/** For a node that has lost the majority: the newest of the faults between it and the others, which was the one too many. */
export function faultAround(past: Past, observer: number, atUs: number): Cause | undefined {
  const others = past.run.world.nodes.flatMap(({ index }) => (index === observer ? [] : index));
  return newestFault(
    past,
    others.map((silent) => ({ silent, observer, atUs, process: "consensus" })),
  );
}

export function newestFault(past: Past, silences: readonly Silence[]): Cause | undefined {
  const causes = silences.flatMap((silence) => faultBehind(past, silence) ?? []);
  const inputs = causes.filter((cause) => typeof cause === "number");
  return inputs.length > 0 ? Math.max(...inputs) : causes[0];
}

/** The input that stalls or has just ended the process of this name; on any node unless one is given. */
export function faultOfProcess(
  past: Past,
  { name, node, atUs }: { readonly name: string; readonly node?: number; readonly atUs: number },
): number | undefined {
  const isAboutIt = ({ pid, processLabel, record }: InputNote): boolean =>
    (processLabel === name || record.action.target.endsWith(`:${name}`)) &&
    (node === undefined || pid?.startsWith(`<${nodeName(node)}.`) === true);
  const stalls = inForce(past, [atUs - AFTERMATH_US, atUs], ({ kind }) => STALLS_PROCESS.includes(kind));
  const kills = past.run.notes.filter(
    ({ record }) =>
      ENDS_PROCESS.includes(record.action.kind) && record.atUs <= atUs && record.atUs > atUs - RESTART_US,
  );
  // A stall ends with its process.
  const isAlive = ({ pid = "" }: InputNote): boolean =>
    (lastOf(past, "otp.child_terminated", { pid })?.atUs ?? atUs) > atUs - RESTART_US;
  return (stalls.filter(isAboutIt).findLast(isAlive) ?? kills.findLast(isAboutIt))?.number;
}

/** The input that has most recently brought `silent` back for `observer`. */
export function cureBehind(past: Past, silence: Silence): number | undefined {
  const { silent, atUs } = silence;
  const healed = outagesAround(past, silence).at(-1);
  const resumed = past.run.notes.findLast(
    ({ record }) =>
      record.action.kind === "resume_node" &&
      record.action.target === nodeName(silent) &&
      record.atUs <= atUs,
  );
  const [newest] = [
    ...(healed?.isOver === true ? [healed] : []),
    ...(resumed === undefined ? [] : [{ atUs: resumed.record.atUs, inputSeq: resumed.number }]),
  ].sort((a, b) => b.atUs - a.atUs);
  return newest !== undefined && newest.atUs > atUs - 2 * RESTART_US ? newest.inputSeq : undefined;
}

function outagesAround({ run }: Past, { silent, observer, atUs }: Silence): readonly Outage[] {
  const [low, high] = [Math.min(silent, observer), Math.max(silent, observer)];
  return run.world.outages.items.filter(
    ({ node, peer, atUs: fromUs }) =>
      fromUs <= atUs && (peer === null ? node === silent : node === low && peer === high),
  );
}

function endOf({ run }: Past, outage: Outage): number {
  const { items } = run.world.outages;
  const end = items
    .slice(items.lastIndexOf(outage) + 1)
    .find(({ node, peer }) => node === outage.node && peer === outage.peer);
  return end?.atUs ?? Number.POSITIVE_INFINITY;
}

function isOnLink({ run }: Past, target: string, { silent, observer }: Silence): boolean {
  const ways = parseWays(target, run.world.nodes.length);
  if (ways === undefined) return [nodeName(silent), nodeName(observer), "network"].includes(target);
  return ways.some((way) => way.includes(silent) && way.includes(observer));
}

/** The faults of some kind that were in force at any time in the span, oldest first. */
function inForce(
  { run }: Past,
  [fromUs, untilUs]: readonly [number, number],
  isWanted: (action: Action) => boolean,
): readonly InputNote[] {
  return run.notes.filter((note, place) => {
    const { action, atUs } = note.record;
    if (atUs > untilUs || !isWanted(action)) return false;
    const cure = run.world.actions.find(action.kind)?.end?.(action);
    if (cure?.kind === action.kind && isSameAction(cure, action)) return false;
    const end = run.notes.slice(place + 1).find(({ record: { action: later }, pid }) => {
      if (later.kind === "calm_all") return ["loss", "link_quality"].includes(action.kind);
      if (later.kind === "heal_all") return action.kind === "clog_link";
      const isSameTarget = later.target === action.target || (pid !== undefined && pid === note.pid);
      return isSameTarget && (later.kind === cure?.kind || later.kind === "crash_node");
    });
    return end === undefined || end.record.atUs >= fromUs;
  });
}
