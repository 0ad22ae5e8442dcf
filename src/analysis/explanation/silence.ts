/**
 * Finds the injected fault behind something that did not arrive.
 *
 * Invariant: a fault is named only if it was in force at the time, on the nodes, link or process in question.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Outage } from "#beam/world/connections.ts";
import type { Fault } from "../faults/fault.ts";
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

/** Of faults that silence a node for certain, one that is still in force and began first; else one that makes silence likely. */
export function faultBehind(past: Past, silence: Silence): Cause | undefined {
  const { silent, observer, atUs, process } = silence;
  const ends = [nodeName(silent), nodeName(observer)];
  const isOnEnd = ({ nodes }: Fault): boolean => nodes.some((node) => ends.includes(node));
  const outages = outagesAround(past, silence).filter(({ isOver }) => !isOver);
  const certain = (untilUs: number): Cause | undefined => {
    const pauses = listInForce(past, untilUs, atUs).filter((one) => one.effect === "pause" && isOnEnd(one));
    const [first] = [
      ...outages.filter((outage) => endOf(past, outage) >= untilUs),
      ...pauses.map(({ fromUs, input }) => ({ atUs: fromUs, inputSeq: input })),
    ].sort((a, b) => a.atUs - b.atUs);
    // A node halts by itself when its root supervisor gives up.
    return first?.inputSeq === 0 ? lastOf(past, "otp.supervisor_gave_up", { node: silent }) : first?.inputSeq;
  };
  const isLikely = (fault: Fault): boolean =>
    fault.effect === "impair" &&
    fault.pid === null &&
    fault.cure !== null &&
    (isOnEnd(fault) || fault.links.some((link) => ends.every((end) => link.includes(end))));
  return (
    certain(atUs) ??
    (process === undefined ? undefined : faultOfProcess(past, { name: process, node: silent, atUs })) ??
    certain(atUs - AFTERMATH_US) ??
    listInForce(past, atUs - AFTERMATH_US, atUs).findLast(isLikely)?.input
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
  const isAboutIt = ({ pid, subject, action, nodes }: Fault): boolean =>
    pid !== null &&
    (subject === name || action.target.endsWith(`:${name}`)) &&
    (node === undefined || nodes.includes(nodeName(node)));
  const own = listInForce(past, atUs - RESTART_US, atUs).filter(isAboutIt);
  // Nothing records when a flooded mailbox has been worked off.
  const floods = past.run.faults.filter(
    (one) => one.effect === "impair" && one.cure === null && one.fromUs <= atUs && isAboutIt(one),
  );
  const isAlive = ({ pid }: Fault): boolean =>
    (lastOf(past, "otp.child_terminated", { pid: pid ?? "" })?.atUs ?? atUs) > atUs - RESTART_US;
  return (own.findLast(({ effect }) => effect !== "kill") ?? floods.findLast(isAlive) ?? own.at(-1))?.input;
}

/** The input that has most recently brought `silent` back for `observer`. */
export function cureBehind(past: Past, silence: Silence): number | undefined {
  const { silent, atUs } = silence;
  const healed = outagesAround(past, silence).at(-1);
  const resumed = past.run.faults.findLast(
    ({ effect, nodes, toUs }) =>
      effect === "pause" && nodes.includes(nodeName(silent)) && (toUs ?? Infinity) <= atUs,
  );
  const [newest] = [
    ...(healed?.isOver === true ? [healed] : []),
    ...(resumed?.endedBy && resumed.toUs ? [{ atUs: resumed.toUs, inputSeq: resumed.endedBy }] : []),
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

/** The faults that were in force at any time in the span, oldest first. */
function listInForce({ run }: Past, sinceUs: number, untilUs: number): readonly Fault[] {
  return run.faults.filter(({ fromUs, toUs }) => fromUs <= untilUs && (toUs ?? Infinity) >= sinceUs);
}
