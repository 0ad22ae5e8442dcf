/**
 * The interface of leader election protocols, tested by `election.conformance.test.ts`. A protocol is a pure step function; the
 * server around it owns the clock, disk, network and failure detector.
 *
 * Every protocol guarantees
 * - A term has at most one leader, even across restarts, and a node's term increases with every leader change. So a term is a
 *   fencing token.
 * - A stable network has exactly one leader, known to every member.
 * - When the leader dies or resigns, the connected members (for `terms`: a majority) elect another in bounded time.
 *
 * During a partition, `bully` has a leader on each side, and `terms` has none on a minority side. `terms` never has two leaders
 * at once while clocks run at one rate and no node is paused. With `bully`, a second leader is harmless only at resources that
 * have seen the higher term.
 */

import type { Term } from "#beam/kernel/index.ts";

/** Seeded bugs of this module, to show that the checkers find them. */
export const ELECTION_BUGS = [
  "election_term_reused",
  "election_vote_lost_on_restart",
  "election_lease_ignored",
] as const;

export type ElectionBug = (typeof ELECTION_BUGS)[number];

/** Times are µs of virtual time. */
export type ElectionConfig = {
  readonly node: number;
  /** Indexes of all nodes that may lead, the own one among them. */
  readonly members: readonly number[];
  /** The interval between a leader's heartbeats. */
  readonly beatUs: number;
  /** Bounds of the election timeout: a member that has not heard the leader for that long starts an election. */
  readonly patienceMinUs: number;
  readonly patienceMaxUs: number;
  /** How long answers of the others are waited for. */
  readonly answerUs: number;
  /** How long a leader that has resigned does not stand again. */
  readonly abstainUs: number;
  readonly defects: readonly ElectionBug[];
};

/** The leader known to a node, and its term. Without a leader, `term` is the newest term known. */
export type Leadership = { readonly leader: number | null; readonly term: number };

export type ElectionInput =
  | { readonly kind: "start" }
  | { readonly kind: "tick" }
  | { readonly kind: "message"; readonly from: number; readonly body: readonly Term[] }
  | { readonly kind: "resign" }
  /** All members that the failure detector suspects now. */
  | { readonly kind: "suspects"; readonly nodes: readonly number[] };

/** The time of a step, and one uniform 32-bit random number. */
export type ElectionMoment = { readonly nowUs: number; readonly random: number };

export type Outgoing = { readonly to: number; readonly body: readonly Term[] };

export type ElectionStep<S extends Term> = { readonly state: S; readonly messages: readonly Outgoing[] };

export interface ElectionProtocol<S extends Term> {
  readonly name: string;
  /** Whether it wants to know whom the failure detector suspects. */
  readonly usesDetector: boolean;
  /** `durable` is what `durableOf` gave last time, `undefined` the first time, or damaged. */
  readonly create: (config: ElectionConfig, durable: Term, nowUs: number) => S;
  readonly step: (state: S, input: ElectionInput, moment: ElectionMoment) => ElectionStep<S>;
  readonly leadershipOf: (state: S) => Leadership;
  /** What has to be on disk before the messages of a step leave. */
  readonly durableOf: (state: S) => Term;
  /** When the next tick is wanted. */
  readonly dueUs: (state: S) => number;
}

/** Fields that have a default, and the default. */
export const ELECTION_DEFAULTS = {
  beatUs: 100_000,
  patienceMinUs: 400_000,
  patienceMaxUs: 800_000,
  answerUs: 100_000,
  abstainUs: 2_000_000,
} as const;

/** Why the configuration cannot be used; undefined when it can. */
export function electionRefusal(config: ElectionConfig): string | undefined {
  const { node, members, beatUs, patienceMinUs, patienceMaxUs } = config;
  if (!members.includes(node)) return "members: the own node is one of them";
  if (!members.every((member) => isCount(member, 0))) return "members: whole numbers from 0";
  if (new Set(members).size !== members.length) return "members: each node once";
  if (!isCount(beatUs, 1)) return "beatUs: a whole number of µs from 1";
  if (!isCount(patienceMinUs, 1) || patienceMinUs <= beatUs) return "patienceMinUs: longer than a beat";
  if (!isCount(patienceMaxUs, patienceMinUs)) return "patienceMaxUs: at least patienceMinUs";
  if (!isCount(config.answerUs, 1)) return "answerUs: a whole number of µs from 1";
  return isCount(config.abstainUs, 0) ? undefined : "abstainUs: a whole number of µs from 0";
}

function isCount(value: number, min: number): boolean {
  return Number.isSafeInteger(value) && value >= min;
}
