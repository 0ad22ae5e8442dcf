/** What the primary button and a click on a replica do. */

import { pluralize } from "#beam/base/index.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { quorumSize, toleratedFaults } from "#mabeam/pbft/index.ts";
import type { ReplicaBehaviour } from "../model/names.ts";
import type { PbftAssigns, ReplicaRow } from "../view/pbft-view.ts";

export interface Change {
  readonly label: string;
  /** The new behaviours, by replica. */
  readonly behaviours: Readonly<Record<string, ReplicaBehaviour>>;
}

/** After the replicas have started, and before the first request. */
const START_US = 50_000;

export function isByzantine({ behaviour }: ReplicaRow): boolean {
  return behaviour !== null && behaviour !== "correct";
}

export function isBroken({ violation }: PbftAssigns): boolean {
  return violation !== null && violation.checker !== "pbft_liveness";
}

/** How many replicas any two quorums share. So many liars can back two values. */
export function overlapOf({ summary: { replicas, quorum } }: PbftAssigns): number {
  return 2 * (quorum ?? quorumSize(replicas)) - replicas;
}

function allTo(rows: readonly ReplicaRow[], behaviour: ReplicaBehaviour): Change["behaviours"] {
  return Object.fromEntries(rows.map(({ node }) => [node, behaviour]));
}

/** Just enough colluders to break agreement; after that, or in a stall, as many as are tolerated. */
export function primaryChange(assigns: PbftAssigns): Change {
  const { replicas, violation } = assigns;
  const liars = replicas.filter(isByzantine);
  const tolerated = toleratedFaults(replicas.length);
  const needed = overlapOf(assigns);
  const isTooMany = violation !== null && liars.length > tolerated;
  if (isTooMany || isBroken(assigns)) {
    const reformed = liars.slice(tolerated);
    const label = isBroken(assigns)
      ? `Start again with ${faultyText(liars.slice(0, tolerated))}`
      : `Make ${reformed.length === 1 ? reformed[0]?.node : `${reformed.length} replicas`} honest`;
    return { label, behaviours: allTo(reformed, "correct") };
  }
  const honest = replicas.filter(({ behaviour }) => behaviour === "correct");
  const added = honest.slice(0, Math.max(0, needed - liars.length));
  const label =
    added.length === 0
      ? "Let the faulty replicas collude"
      : added.length === 1
        ? "Corrupt one more replica"
        : `Corrupt ${added.length} ${liars.length === 0 ? "" : "more "}replicas`;
  return { label, behaviours: allTo([...liars, ...added], "colluding") };
}

/** A silent or delayed replica is faulty, but tells no lie. */
export function faultyText(rows: readonly ReplicaRow[]): string {
  const lies = ({ behaviour }: ReplicaRow): boolean => behaviour !== "silent" && behaviour !== "delayed";
  const kind = rows.length > 0 && rows.every(lies) ? "liar" : "faulty replica";
  return pluralize(rows.length, kind);
}

export function changeOf(row: ReplicaRow): Change {
  return isByzantine(row)
    ? { label: `Make ${row.node} honest`, behaviours: allTo([row], "correct") }
    : { label: `Corrupt ${row.node}`, behaviours: allTo([row], "colluding") };
}

export function turnsFor({ replicas }: PbftAssigns, { behaviours }: Change): readonly Action[] {
  return replicas.flatMap(({ node, behaviour: now }): Action[] => {
    const behaviour = behaviours[node];
    return behaviour === undefined || behaviour === now
      ? []
      : [{ kind: "turn_replica", target: node, behaviour }];
  });
}

/** For a run without Byzantine replicas: the inputs that give it today's, with the change. */
export function inputsFromStart({ replicas }: PbftAssigns, { behaviours }: Change): readonly InputRecord[] {
  return replicas.flatMap(({ node, behaviour: now }): InputRecord[] => {
    const behaviour = behaviours[node] ?? now ?? "correct";
    return behaviour === "correct"
      ? []
      : [{ atUs: START_US, action: { kind: "turn_replica", target: node, behaviour } }];
  });
}
