/** The incident of `on-call` with nothing hidden: its fault, every server's symptoms, and the alert. */

import type { Run } from "../../../../analysis/run/run.ts";
import type { Action } from "../../../../engine/world/faults/action.ts";
import { readAlertServers } from "../../../../platform/foundation/alerts/index.ts";
import { lookInto } from "../incidents/look.ts";
import { ALL_CALLS, type Side, WELL } from "../incidents/suspects.ts";
import { SERVER_NODES } from "../model/on-call-shop.ts";

export interface ServerSymptoms {
  readonly node: string;
  /** The front end's calls of the last seconds, and those of them that timed out. */
  readonly asked: number;
  readonly lost: number;
  readonly waiting: number;
  /** What each inspection finds, if it is not what a healthy server shows. */
  readonly signs: readonly string[];
}

export interface Outage {
  readonly servers: readonly ServerSymptoms[];
  readonly p99Ms: number | null;
  readonly isFiring: boolean;
  readonly faultAtUs: number;
  /** Null before it strikes. `cure` is null once it is over. */
  readonly fault: { readonly kind: string; readonly node: string; readonly cure: Action | null } | null;
}

const SIGNS: Readonly<Record<string, string>> = {
  "work slow": "works slowly",
  "work none": "handles nothing",
  "line dead": "no ping returns",
  "line lossy": "pings get lost",
};

function symptomsOf(run: Run): readonly ServerSymptoms[] {
  return lookInto(run, ALL_CALLS).rows.map(({ server, figures }) => {
    const lost = figures["lost"] ?? 0;
    const signOf = (side: Side): string | readonly string[] => {
      const { sign } = lookInto(run, `${server}.${side}`);
      return sign === WELL[side] ? [] : (SIGNS[`${side} ${sign}`] ?? []);
    };
    const waiting = lookInto(run, `${server}.mail`).rows[0]?.figures["waiting"] ?? 0;
    // In the first seconds there is no history, which an inspection would take for a symptom.
    const signs = lost === 0 ? [] : (["work", "line"] as const).flatMap(signOf);
    return { node: server, asked: figures["asked"] ?? 0, lost, waiting, signs };
  });
}

function faultOf({ world, notes }: Run): Outage["fault"] {
  const [first] = world.scenario.script ?? [];
  if (first === undefined || world.nowUs <= first.atUs) return null;
  const { kind, target } = first.action;
  const node = SERVER_NODES.find((name) => target.includes(name)) ?? target;
  // A flood has no end, but a restart empties the mailbox.
  const cure: Action = world.actions.endOf(first.action) ?? { kind: "kill_process", target, reason: "kill" };
  const isOver = notes.some(
    ({ record: { atUs, action } }) => atUs > first.atUs && action.kind === cure.kind && action.target === cure.target,
  );
  return { kind, node, cure: isOver ? null : cure };
}

export function readOutage(run: Run): Outage {
  const [alerts] = readAlertServers(run.world.nodes);
  const p99Ms = alerts?.watches[0]?.value ?? null;
  return {
    servers: symptomsOf(run),
    p99Ms: p99Ms === null ? null : Math.round(p99Ms),
    isFiring: (alerts?.book.open.length ?? 0) > 0,
    faultAtUs: run.world.scenario.script?.[0]?.atUs ?? 0,
    fault: faultOf(run),
  };
}
