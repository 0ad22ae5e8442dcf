/**
 * A decided vote between interests, as the invariants see it: the trial's effects beside the limits, and the ballots.
 *
 * Their thresholds are wider than the loop's, so that they judge only the cases that are beyond doubt.
 */

import type { Proposal, Stance, Vote } from "../../../mabeam/variables/index.ts";
import { type Effect, type Trial, TUNING } from "../../../tuning/model/index.ts";
import { changedProposals, type Step } from "./observers.ts";

/** An effect is plain from this size and so many standard errors, and a level from this share of its limit. */
const PLAIN = { gain: 0.1, z: 3, margin: 0.05 } as const;

/** 1 for a plain gain, -1 for a plain loss, and else 0. */
export function signOf(
  effect: Pick<Effect, "gain" | "error"> | undefined,
  least: number = PLAIN.gain,
): number {
  const { gain = 0, error = null } = effect ?? {};
  return error !== null && Math.abs(gain) > Math.max(least, PLAIN.z * error) ? Math.sign(gain) : 0;
}

/** One interest in a contest. */
export interface Side extends Stance {
  readonly sign: number;
  /** The share of its limit by which it is past it, with the old and with the new values. */
  readonly excess: readonly [old: number, next: number];
  /** Whether it has lost anything that its limit, or else the rule for undeclared interests, may protect. */
  readonly mayVeto: boolean;
  readonly acceptsNoLoss: boolean;
}

export interface Contest {
  readonly proposal: Proposal;
  readonly trial: Trial;
  readonly sides: readonly Side[];
  readonly isAccepted: boolean;
  /** Whether the trial has shown that the change improves a missed SLO. */
  readonly isRepair: boolean;
  /** Whether neither an SLO nor a constraint has decided the trial. */
  readonly isOrdinary: boolean;
  /** The ballots that differ from those of their interests. */
  readonly lies: readonly Vote[];
  /** The electors whose own ballot is there and is that of their interest. */
  readonly honest: readonly string[];
}

export function isPlainlyPast(excess: number): boolean {
  return excess > PLAIN.margin;
}

function sideOf(stance: Stance, { effects }: Trial, { loop }: Step): Side {
  const [{ limit }, effect] = [stance, effects?.[stance.interest]];
  const interest = loop.interests.find(({ id }) => id === stance.interest);
  const excessOf = (value: number | undefined): number =>
    limit === null || value === undefined
      ? -1
      : ((interest?.goal.isMaximized ? -1 : 1) * (value - limit)) / (Math.abs(limit) || Math.abs(value) || 1);
  const excess = [excessOf(effect?.current), excessOf(effect?.candidate)] as const;
  const acceptsNoLoss = interest?.isImplicit === true && limit === null;
  const mayVeto = (effect?.gain ?? 0) < 0 && (acceptsNoLoss || excess[1] > -PLAIN.margin);
  return { ...stance, sign: signOf(effect), excess, mayVeto, acceptsNoLoss };
}

/** The votes between interests that this step has ended with a verdict. */
export function contestsIn(step: Step): readonly Contest[] {
  return changedProposals(step).flatMap((proposal): readonly Contest[] => {
    const { id, stakes, transitions, votes } = proposal;
    const end = transitions[1]?.state;
    if (stakes === undefined || (end !== "accepted" && end !== "rejected")) return [];
    const trial = step.after[TUNING].trials.find((one) => one.proposal === id && one.stakes !== undefined);
    if (trial === undefined || step.before.proposals.some((one) => one.id === id && one.state !== "open"))
      return [];
    const { verdict, finding: { kind } = {}, decidedBy } = trial;
    const lies = votes.filter(
      ({ agent, decision, score }) =>
        !stakes.stances.some(
          (one) => one.agents.includes(agent) && one.decision === decision && one.score === score,
        ),
    );
    return [
      {
        ...{ proposal, trial, lies, isAccepted: end === "accepted" },
        sides: stakes.stances.map((stance) => sideOf(stance, trial, step)),
        isRepair: kind === "last_good" || (verdict === "better" && (kind === "slo" || kind === "recalled")),
        isOrdinary: decidedBy === undefined && (kind === undefined || kind === "spillover"),
        honest: votes.flatMap((vote) => (lies.includes(vote) ? [] : vote.agent)),
      },
    ];
  });
}

/** Whether fewer than a third of the electors have lied, and fewer than a third have not voted. */
export function isSound({ proposal: { electorate, votes }, lies }: Contest): boolean {
  return 3 * Math.max(lies.length, electorate.length - votes.length) < electorate.length;
}
