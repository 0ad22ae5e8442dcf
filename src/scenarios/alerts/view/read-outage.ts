/** The incident of `on-call` with nothing hidden: its faults, every server's symptoms, and the alert. */

import type { Run } from "#analysis/run/run.ts";
import type { Action } from "#beam/world/faults/action.ts";
import { readAlertServers } from "#foundation/alerts/index.ts";
import { BACK_S, lookInto } from "../incidents/look.ts";
import { ALL_CALLS, type Side, WELL } from "../incidents/suspects.ts";
import { SERVER, SERVER_NODES } from "../model/on-call-shop.ts";

export interface ServerSymptoms {
  readonly node: string;
  readonly periodS: number;
  /** The front end's calls of the last `periodS`, and those of them that timed out. */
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
  /** Oldest first. */
  readonly faults: readonly Fault[];
}

export interface Fault {
  readonly kind: string;
  readonly node: string;
  /** Null once it is over. */
  readonly cure: Action | null;
}

const ON_PROCESS = ["suspend_process", "flood_process"];
const ON_NODE_OR_LINK = ["slow_node", "pause_node", "cut_link", "loss"];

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
    return { node: server, periodS: BACK_S, asked: figures["asked"] ?? 0, lost, waiting, signs };
  });
}

/** The script's fault and the user's alike. */
function faultsIn({ world, notes }: Run): readonly Fault[] {
  let faults: readonly Fault[] = [];
  for (const { action } of notes.map(({ record }) => record)) {
    const { kind, target } = action;
    const cured = faults.find(({ cure }) => cure?.kind === kind && cure.target === target);
    const node = SERVER_NODES.find((name) => target.includes(name));
    const isFault =
      ON_NODE_OR_LINK.includes(kind) || (ON_PROCESS.includes(kind) && target === `${node}:${SERVER}`);
    if (cured !== undefined)
      faults = faults.map((fault) => (fault === cured ? { ...fault, cure: null } : fault));
    else if (isFault && node !== undefined) {
      // A flood has no end, but a restart empties the mailbox.
      const cure: Action = world.actions.endOf(action) ?? { kind: "kill_process", target, reason: "kill" };
      faults = [...faults, { kind, node, cure }];
    }
  }
  return faults;
}

export function readOutage(run: Run): Outage {
  const [alerts] = readAlertServers(run.world.nodes);
  const p99Ms = alerts?.watches[0]?.value ?? null;
  return {
    servers: symptomsOf(run),
    p99Ms: p99Ms === null ? null : Math.round(p99Ms),
    isFiring: (alerts?.book.open.length ?? 0) > 0,
    faults: faultsIn(run),
  };
}
