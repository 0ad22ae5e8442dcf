/** Finds the repairs of a fault among the events that followed it. The cards and the outcome sentence both use these. */

import { nodeName } from "#beam/base/index.ts";
import { type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { Election } from "../run/elections.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import type { Fault } from "./fault.ts";

export interface ActionEvents {
  readonly note: InputNote;
  /** The events since the action, oldest first. */
  readonly events: readonly DomainEvent[];
}

/** The start of the process that has replaced the one which the action hit. */
export function findRestart({
  note,
  events,
}: ActionEvents): DomainEvent<"placement.copy_started" | "otp.child_restarted"> | undefined {
  const process = note.processLabel ?? note.record.action.target;
  return (
    eventsNamed(events, "placement.copy_started").find(({ data }) => data.id === process) ??
    eventsNamed(events, "otp.child_restarted").find(({ data }) => String(data.previous) === note.pid)
  );
}

/** The agents or jobs that were placed on the lost nodes, and their starts: elsewhere, or anywhere from `endedUs` on. */
export function findFailover(
  { note, events }: ActionEvents,
  lostNodes: readonly number[],
  endedUs: number,
): {
  readonly stranded: readonly string[];
  readonly starts: readonly DomainEvent<"placement.copy_started">[];
} {
  const stranded = [...note.placed].flatMap(([id, node]) => (lostNodes.includes(node ?? -1) ? id : []));
  const starts = eventsNamed(events, "placement.copy_started").filter(
    ({ atUs, node, data }) =>
      stranded.includes(String(data.id)) && (atUs >= endedUs || !lostNodes.includes(node)),
  );
  return { stranded, starts };
}

/** An election that a short fault has set off ends within this time of the repair. */
export const ELECTION_US = 2_000_000;

export type LeaderFault = Pick<Fault, "effect" | "nodes" | "toUs"> & { readonly note: InputNote };

/** The first Raft election during a fault or just after it, and whether the fault or its repair explains why the leader fell silent. */
export function findElection(
  run: Run,
  { effect, nodes, note, toUs }: LeaderFault,
): (Election & { readonly isCaused: boolean }) | undefined {
  const fromUs = note.record.atUs;
  const election = run.elections.find(({ atUs }) => atUs > fromUs && atUs <= (toUs ?? atUs) + ELECTION_US);
  if (election === undefined) return undefined;
  const { atUs, heardUs } = election;
  const isAtOnce = heardUs <= fromUs + ELECTION_US;
  const isOfLeader = note.leaderNode === undefined || nodes.includes(nodeName(note.leaderNode));
  const isJustBefore = (us: number | null): boolean =>
    us !== null && us > fromUs && us <= atUs && atUs - us <= ELECTION_US;
  const isOrdered = run.notes.some(
    ({ record }) => ordersElection(record.action) && isJustBefore(record.atUs),
  );
  // A follower that stops deposes the leader only with the majority, and then the election waits for a repair.
  const isRepaired =
    run.world.outages.items.some((one) => one.isOver && isJustBefore(one.atUs)) ||
    run.faults.some(
      (one) => one.effect === "pause" && (isAtOnce || one.input === note.number) && isJustBefore(one.toUs),
    );
  const isOfLinks = effect === "flap" || (isAtOnce && effect !== "crash" && effect !== "pause");
  return {
    ...election,
    isCaused: (isAtOnce && isOfLeader && effect !== "partition") || (!isOrdered && (isOfLinks || isRepaired)),
  };
}

export function ordersElection({ kind }: Action): boolean {
  return kind === "campaign" || kind === "transfer_leadership";
}
