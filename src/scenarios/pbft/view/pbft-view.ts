/** Reads the replicas and the trainer into what the PBFT page shows. */

import type { Node } from "#beam/kernel/index.ts";
import { type Group, lowWatermark, membersOf, primaryOf } from "#mabeam/pbft/index.ts";
import { type LiveView, numberParam } from "#worker/live-view.ts";
import { type ReplicaBehaviour, replicaName } from "../model/names.ts";
import { CLIENT_LANE, laneOf, OWN_LANES, type Receipt } from "../model/receipts.ts";
import { isModelVersion } from "../model/registry.ts";
import type { ReplicaServer } from "../model/replica-server.ts";
import type { Submission, Trainer } from "../model/trainer.ts";
import {
  messagesBySequence,
  type PbftSummary,
  readReplica,
  readReplicas,
  readTrainer,
  summarize,
} from "../readings.ts";
import { type Claims, readClaims } from "./claims.ts";

export interface ReplicaRow {
  readonly node: string;
  readonly behaviour: ReplicaBehaviour | null;
  readonly status: string;
  readonly view: number | null;
  readonly executed: number | null;
  readonly history: string | null;
  readonly lowWatermark: number | null;
  readonly rejected: number | null;
}

export interface RequestRow {
  readonly version: number;
  readonly accuracy: number;
  readonly outcome: string;
  readonly waitedUs: number | null;
  readonly messages: number | null;
}

interface Lane {
  readonly id: string;
  readonly label: string;
  readonly note: string;
  readonly tone: "bad" | undefined;
}

export interface PbftAssigns {
  readonly summary: PbftSummary;
  readonly waitingS: number;
  readonly violation: { readonly checker: string; readonly text: string } | null;
  readonly replicas: readonly ReplicaRow[];
  readonly requests: readonly RequestRow[];
  readonly lanes: readonly Lane[];
  readonly claims: Claims;
  readonly shown: (Sequence & { readonly version: number }) | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly pbft: PbftAssigns;
  }
}

/** While playing, a request is shown once it is this old, so that the chart changes once and not with every message. */
const SETTLED_US = 300_000;
/** Below this speed single messages can be followed. */
const SLOW_MOTION = 0.2;

export function createPbftView(): LiveView<"pbft"> {
  let shown: PbftAssigns["shown"] = null;
  let claims: Claims | undefined;
  return {
    name: "pbft",
    render({ world: { nodes, nowUs }, checks }, { playing, speed }, params) {
      const servers = readReplicas(nodes);
      const trainer = readTrainer(nodes);
      const submissions = trainer?.submissions ?? [];
      const newest =
        submissions.findLast(
          ({ sentUs }) => !playing || speed < SLOW_MOTION || nowUs - sentUs >= SETTLED_US,
        ) ?? submissions[0];
      const chosen = numberParam(params, "request", 0);
      // A chosen request stays on screen after the replicas have dropped its receipts.
      const isKept = shown?.version === chosen && chosen < (newest?.version ?? 0) - 1;
      const version = submissions.some((one) => one.version === chosen) ? chosen : newest?.version;
      if (!isKept && trainer !== undefined && version !== undefined)
        shown = { version, ...readSequence(servers, trainer, version) };
      const read = readClaims(servers, submissions, version);
      // A checkpoint discards the votes at once, so those of the request before stay on screen until the next.
      const isStale =
        claims === undefined || claims.version > read.version || claims.version < read.version - 1;
      if (claims === undefined || !read.isDiscarded || (isStale && !isKept)) claims = read;
      const violation = checks.firstViolation;
      const summary = summarize(nodes);
      const messages = messagesBySequence(servers);
      return {
        summary,
        waitingS: Math.floor((nowUs - (summary.waitingSinceUs ?? nowUs)) / 1_000_000),
        violation: violation === undefined ? null : { checker: violation.checker, text: violation.text },
        replicas: nodes.map(replicaRow),
        requests: submissions.map((one) => requestRow(one, messages)).reverse(),
        lanes: lanesOf(servers, trainer),
        claims,
        shown,
      };
    },
  };
}

function replicaRow(node: Node): ReplicaRow {
  const server = readReplica(node);
  const unknown = {
    behaviour: null,
    view: null,
    executed: null,
    history: null,
    lowWatermark: null,
    rejected: null,
  };
  if (server === undefined) return { node: node.name, status: "down", ...unknown };
  const { replica, fault } = server;
  const { group, self, view, isChangingView, current, rejected } = replica;
  return {
    node: node.name,
    behaviour: fault?.behaviour ?? "correct",
    status: isChangingView ? "changing view" : primaryOf(group, view) === self ? "primary" : "backup",
    view,
    executed: current.sequence,
    history: current.history.slice(0, 6),
    lowWatermark: lowWatermark(replica),
    rejected,
  };
}

function requestRow(
  { version, accuracy, sentUs, answer }: Submission,
  messages: ReadonlyMap<number, number>,
): RequestRow {
  if (answer === null) return { version, accuracy, outcome: "waiting", waitedUs: null, messages: null };
  const { promoted, atUs, sequence } = answer;
  const outcome = !isModelVersion(promoted)
    ? "false result"
    : promoted.version === version
      ? "promoted"
      : "not better";
  return { version, accuracy, outcome, waitedUs: atUs - sentUs, messages: messages.get(sequence) ?? null };
}

function lanesOf(servers: readonly ReplicaServer[], trainer: Trainer | undefined): readonly Lane[] {
  if (trainer === undefined) return [];
  const { group } = trainer;
  return [CLIENT_LANE, ...new Set(membersOf(group).map(laneOf))].map((lane) => {
    const id = laneName(lane, group.size);
    const members = servers.filter(({ replica }) => laneOf(replica.self) === lane);
    const faults = members.flatMap(({ fault }) => fault?.behaviour ?? []);
    const note =
      lane === CLIENT_LANE
        ? "client"
        : members.length > 1 && faults.length > 0
          ? `${faults.length} Byzantine`
          : (faults[0] ?? "");
    return { id, label: id, note, tone: faults.length > 0 ? "bad" : undefined };
  });
}

// Turns the receipts of one request into a message sequence with phases and quorums.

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

function laneName(lane: number, replicas: number): string {
  if (lane === CLIENT_LANE) return "Trainer";
  const first = replicaName(lane);
  return lane === OWN_LANES && replicas > lane + 1 ? `${first}–${replicaName(replicas - 1)}` : first;
}

/** Everything that was sent from the submission of `version` until the next one. */
function readSequence(servers: readonly ReplicaServer[], trainer: Trainer, version: number): Sequence {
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
