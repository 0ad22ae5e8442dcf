/** What observers read of a class's ballots and drawings. */

import type { Node, ObservationLog } from "#beam/kernel/index.ts";
import type { Proposal } from "#mabeam/variables/index.ts";
import { CLASSIFICATIONS, type Classification } from "./model/classifier.ts";
import { findProposalNumbered } from "./model/find-proposal.ts";
import { majorityOf } from "./model/names.ts";
import {
  MEASUREMENTS,
  type Measurement,
  STUDENT_BALLOTS,
  type StudentBallot,
  WAIT_US,
} from "./model/student-votes.ts";

/** A hold comes this long before the first agent's wait ends. Each input that is given in it takes 1 µs of that. */
export const HOLD_MARGIN_US = 20_000;

function factsIn<Fact>(nodes: readonly Node[], log: ObservationLog): (readonly [key: number, fact: Fact])[] {
  return nodes
    .flatMap(({ observations }) => [...(observations.read()[log.name] ?? [])])
    .flatMap(([key, facts]) => facts.map((fact) => [key, fact as Fact] as const))
    .sort(([a], [b]) => a - b);
}

export interface BallotReading {
  readonly proposal: number;
  /** As late as possible, so that most agents have measured and none has voted. */
  readonly holdUs: number;
  readonly measurements: readonly Measurement[];
}

/** The recent proposals that an agent has measured, in the order of their holds. */
export function readBallots(nodes: readonly Node[]): readonly BallotReading[] {
  const ballots = new Map<number, BallotReading>();
  for (const [atUs, measurement] of factsIn<Measurement>(nodes, MEASUREMENTS)) {
    const { proposal } = measurement;
    const { holdUs = atUs + WAIT_US - HOLD_MARGIN_US, measurements = [] } = ballots.get(proposal) ?? {};
    ballots.set(proposal, { proposal, holdUs, measurements: [...measurements, measurement] });
  }
  return [...ballots.values()];
}

export function nextHoldUs(nodes: readonly Node[], nowUs: number): number {
  const next = readBallots(nodes).find(
    ({ proposal, holdUs }) => holdUs > nowUs && findProposalNumbered(nodes, proposal)?.state === "open",
  );
  return next?.holdUs ?? Number.POSITIVE_INFINITY;
}

/** `expired` also stands for a proposal that was withdrawn or overtaken. */
export function verdictOn({ state, transitions }: Proposal): "open" | "accepted" | "rejected" | "expired" {
  if (state === "open" || state === "rejected") return state;
  return transitions.some((one) => one.state === "accepted") ? "accepted" : "expired";
}

export function summarizeClassroom(nodes: readonly Node[]): object {
  return {
    lastMeasuredProposal: readBallots(nodes).at(-1)?.proposal ?? null,
    votes: factsIn<StudentBallot>(nodes, STUDENT_BALLOTS).map(([proposal, ballot]) => {
      const { agent, accept, reject } = ballot;
      return { proposal, agent, accept, reject, decision: majorityOf(ballot) ?? null };
    }),
    drawings: factsIn<Classification>(nodes, CLASSIFICATIONS).map(([input, result]) => ({
      input,
      ...result,
    })),
  };
}
