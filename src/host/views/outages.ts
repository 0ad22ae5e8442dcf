/** The crashes, pauses and cuts of a run, as pictures draw them on a time axis. */

import type { Run } from "../../analysis/run/run.ts";
import type { Action } from "../../engine/world/input.ts";
import { faultActionsOf } from "./fault-spans.ts";

export interface Outage {
  readonly kind: "crashed" | "paused" | "killed" | "cut off" | "links cut" | "link flaps";
  /** The nodes that it names; none for single links. */
  readonly nodes: readonly string[];
  /** The two nodes of a link that flaps. */
  readonly ends?: readonly string[];
  /** "n1, n2 cut off". */
  readonly label: string;
  readonly fromUs: number;
  /** Null while it lasts. */
  readonly toUs: number | null;
}

/** The stretch of time that a picture shows, with the outages in it, oldest first. */
export interface OutageWindow {
  readonly fromUs: number;
  readonly toUs: number;
  readonly nowUs: number;
  readonly outages: readonly Outage[];
}

const OUTAGES_MAX = 20;
/** Faults of one kind that begin and end within this time of each other count as one. */
const TOGETHER_US = 5_000;
const SPAN_MAX_US = 60_000_000;

/** At least `spanUs` long. It stretches to keep the start of the newest outage in view, for up to a minute. */
export function outageWindowOf(run: Run, spanUs: number): OutageWindow {
  const { nowUs } = run.world;
  const all = outagesOf(run);
  const sinceUs = Math.min(SPAN_MAX_US, 1.2 * (nowUs - (all.at(-1)?.fromUs ?? nowUs)));
  const fromUs = Math.max(0, Math.round(nowUs - Math.max(spanUs, sinceUs)));
  const outages = all.filter(({ toUs }) => toUs === null || toUs >= fromUs);
  return { fromUs, toUs: Math.max(nowUs, spanUs), nowUs, outages };
}

function outagesOf(run: Run): readonly Outage[] {
  const outages: Outage[] = [];
  for (const { action, label, fromUs, toUs } of faultActionsOf(run, OUTAGES_MAX)) {
    const what = whatOf(action, label);
    if (what === undefined) continue;
    const endUs = action.kind === "flap_link" ? fromUs + 1_000 * action.periodMs * action.count : toUs;
    const outage = { ...what, fromUs, toUs: endUs !== null && endUs <= run.world.nowUs ? endUs : null };
    const last = outages.at(-1);
    if (last === undefined || !areTogether(last, outage)) outages.push(outage);
    else outages[outages.length - 1] = { ...last, ...ofNodes(last.kind, [...last.nodes, ...outage.nodes]) };
  }
  return outages;
}

function areTogether(a: Outage, b: Outage): boolean {
  const isNear = (x: number | null, y: number | null): boolean =>
    Math.abs((x ?? 0) - (y ?? 0)) <= TOGETHER_US;
  const isOfNodes = a.kind === "crashed" || a.kind === "paused";
  return isOfNodes && a.kind === b.kind && isNear(a.fromUs, b.fromUs) && isNear(a.toUs, b.toUs);
}

type What = Pick<Outage, "kind" | "ends" | "nodes" | "label">;

function ofNodes(kind: Outage["kind"], nodes: readonly string[]): What {
  return { kind, nodes, label: `${nodes.length > 3 ? `${nodes.length} nodes` : nodes.join(", ")} ${kind}` };
}

function whatOf(action: Action, label: string): What | undefined {
  switch (action.kind) {
    case "crash_node":
      return ofNodes("crashed", [action.target]);
    case "pause_node":
      return ofNodes("paused", [action.target]);
    case "partition":
      return ofNodes("cut off", action.group);
    case "split":
      return { kind: "cut off", nodes: action.groups.flat(), label };
    case "cut_link":
    case "cut_links":
      return { kind: "links cut", nodes: [], label };
    case "flap_link":
      return {
        kind: "link flaps",
        nodes: [],
        ends: action.target.split(/[->]/),
        label: `link ${action.target} flaps`,
      };
    case "kill_process":
      return { kind: "killed", nodes: [], label };
    default:
      return undefined;
  }
}
