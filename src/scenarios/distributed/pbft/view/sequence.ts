/** Turns the receipts of one request into a message sequence with phases and quorums. */

import type { Group } from "../../../../platform/mabeam/pbft/index.ts";
import { replicaName } from "../model/names.ts";
import { CLIENT_LANE, laneOf, OWN_LANES, type Receipt } from "../model/receipts.ts";
import type { ReplicaServer } from "../model/replica-server.ts";
import type { Trainer } from "../model/trainer.ts";

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly sentUs: number;
  readonly receivedUs: number;
  readonly detail: string;
}

export interface Phase {
  readonly label: string;
  readonly startUs: number;
  readonly quorum?: { readonly reached: number; readonly needed: number };
}

export interface Sequence {
  readonly messages: readonly Arrow[];
  readonly phases: readonly Phase[];
}

type Received = Receipt & { readonly to: number; readonly isCorrect: boolean };

const ARROWS_MAX = 400;
const PHASES_MAX = 12;

export function laneName(lane: number, replicas: number): string {
  if (lane === CLIENT_LANE) return "Trainer";
  const first = replicaName(lane);
  return lane === OWN_LANES && replicas > lane + 1 ? `${first}–${replicaName(replicas - 1)}` : first;
}

/** Everything that was sent from the submission of `version` until the next one. */
export function readSequence(servers: readonly ReplicaServer[], trainer: Trainer, version: number): Sequence {
  const { group, submissions } = trainer;
  const sentUsOf = (wanted: number): number =>
    submissions.find((one) => one.version === wanted)?.sentUs ?? Number.POSITIVE_INFINITY;
  const [fromUs, untilUs] = [sentUsOf(version), sentUsOf(version + 1)];
  const within = (receipts: readonly Receipt[], to: number, isCorrect: boolean): Received[] =>
    receipts
      .filter(({ sentUs }) => sentUs >= fromUs && sentUs < untilUs)
      .map((one) => ({ ...one, to, isCorrect }));
  const received = [
    ...within(trainer.receipts, CLIENT_LANE, true),
    ...servers.flatMap(({ receipts, replica, fault }) =>
      within(receipts, laneOf(replica.self), fault === null),
    ),
  ].sort((a, b) => a.sentUs - b.sentUs);
  const drawn = received.filter(({ lane, to }) => lane !== to).slice(0, ARROWS_MAX);
  const messages = drawn.map((one) => arrowOf(one, group));
  // A liar may vote early, which does not begin a phase.
  const isLiar = ({ lane }: Receipt): number =>
    Number(lane < OWN_LANES && servers.some(({ replica, fault }) => replica.self === lane && fault !== null));
  const correctFirst = received.toSorted((a, b) => isLiar(a) - isLiar(b));
  return { messages, phases: phasesOf(correctFirst, group).slice(0, PHASES_MAX) };
}

function arrowOf(
  { lane, to, kind, subject, count, isRejected, sentUs, receivedUs }: Received,
  { size }: Group,
): Arrow {
  const detail = `${count > 1 ? `${count} × ` : ""}${kind}: ${subject}${isRejected ? " (rejected as forged)" : ""}`;
  return {
    from: laneName(lane, size),
    to: laneName(to, size),
    kind,
    sentUs,
    receivedUs,
    detail,
  };
}

function phaseOf(
  { kind, view }: Receipt,
  { quorum, tolerated }: Group,
): readonly [label: string, needed?: number] | undefined {
  if (kind === "request") return ["Request"];
  if (kind === "reply") return ["Reply", tolerated + 1];
  if (kind === "pre-prepare") return [`Pre-prepare, view ${view}`];
  if (kind === "prepare") return [`Prepare, view ${view}`, quorum];
  if (kind === "commit") return [`Commit, view ${view}`, quorum];
  return kind === "state-transfer" ? undefined : [`Change to view ${view}`, quorum];
}

/** A phase begins with the first of its messages in `received`. Its quorum is the most matching votes that a correct receiver held. */
function phasesOf(received: readonly Received[], group: Group): readonly Phase[] {
  const phases = new Map<string, Phase>();
  for (const receipt of received) {
    const [label, needed] = phaseOf(receipt, group) ?? [];
    if (label === undefined) continue;
    const known = phases.get(label);
    const reached = Math.max(known?.quorum?.reached ?? 0, receipt.isCorrect ? receipt.votes : 0);
    const quorum = needed === undefined ? {} : { quorum: { reached, needed } };
    phases.set(label, { label, startUs: known?.startUs ?? receipt.sentUs, ...quorum });
  }
  return [...phases.values()].sort((a, b) => a.startUs - b.startUs);
}
