/** From the measured effects of a change to the vote of each interest, and to what decides the proposal. */

import type { Priority, Stakes, Stance, StanceCause } from "../../variables/index.ts";
import { GAIN_MIN } from "../judge/index.ts";
import {
  type Effect,
  type HasDefect,
  INTEREST_BUGS,
  type Interest,
  type UnnoticedLoss,
} from "../model/index.ts";
import { CLEAR_Z, isClearEffect } from "./measure-effects.ts";
import { excessOverLimit } from "./team.ts";

/** What is known of one interest when a change is judged. */
export interface Position {
  readonly interest: Interest;
  readonly limit: number | null;
  /** Undefined if the trial had no events of it. */
  readonly effect: Effect | undefined;
  readonly unnoticed: UnnoticedLoss;
  /** Another trial of these variables has clearly moved it, so even a faint effect is likely to be real. */
  readonly isSensitive: boolean;
  /** Its feature has declared it beside these variables, or has declared nothing, so they may well move it. */
  readonly isRelated?: boolean;
  /** The change has won its trial for this interest. */
  readonly hasWon: boolean;
}

/** In standard errors: the effects that count, for an interest that the variables are known to move, one that they may move, and any other. */
const Z = {
  sensitive: { gain: 1.5, loss: 0.5 },
  related: { gain: CLEAR_Z, loss: 1 },
  other: { gain: CLEAR_Z, loss: CLEAR_Z },
} as const;
/** In standard errors: a loss that is worth further rounds, and one that needs no more. */
const LOSS_Z = { faint: 0.75, likely: 1.75 } as const;
/** An interest does not abstain early while a loss of `possible` is plausible, and never on a measured loss of `large`. */
const LOSS = { possible: 0.08, large: 0.2 } as const;
/** Levels within this share of a limit count as on it, so that noise does not move the team across it and back. */
export const LIMIT_MARGIN = 0.02;
/** An effect is measured to within this error, or for so many rounds. */
const PRECISE = { error: 0.04, rounds: 12 } as const;
const MILLIONTHS = 1_000_000;
const GAIN_MAX = 100;

export const NOTHING_UNNOTICED: UnnoticedLoss = { loss: 0, variance: 0 };

function lossCause({
  interest,
  effect,
  unnoticed,
  isSensitive,
  isRelated,
}: Position): "loss" | "accumulated" | undefined {
  if (effect?.error == null || effect.gain >= 0) return undefined;
  const { loss: z } = isSensitive ? Z.sensitive : isRelated ? Z.related : Z.other;
  // An undeclared interest is never sacrificed, so it has the benefit of the doubt.
  const certain = interest.isImplicit ? LOSS.possible : LOSS.large;
  if (-effect.gain > Math.min(certain, Math.max(GAIN_MIN, z * effect.error))) return "loss";
  const error = Math.sqrt(unnoticed.variance + effect.error * effect.error);
  return unnoticed.loss - effect.gain > Math.max(GAIN_MIN, z * error) ? "accumulated" : undefined;
}

function isGain({ effect, isSensitive, hasWon }: Position): boolean {
  if (effect === undefined || effect.gain <= 0) return false;
  const { gain: z } = isSensitive ? Z.sensitive : Z.other;
  return hasWon || (effect.error !== null && effect.gain > Math.max(GAIN_MIN, z * effect.error));
}

/** The interest's view of a change that neither repairs an SLO nor does harm. */
export function causeOf(position: Position, hasDefect: HasDefect = () => false): StanceCause {
  const { interest, effect } = position;
  if (effect === undefined) return "unaffected";
  const limit = hasDefect(INTEREST_BUGS.ignoresLimits) ? null : position.limit;
  const [before, after] = [effect.current, effect.candidate].map((one) =>
    excessOverLimit(interest, limit, one),
  );
  const loss = lossCause(position);
  // A step across the limit needs less proof than a loss that is only a matter of preference.
  const doubt = position.isSensitive ? 0 : (effect.error ?? 0);
  const crosses = Number(before) <= 0 && Number(after) > 0 && -effect.gain > doubt;
  if (crosses || (loss !== undefined && Number(after) > -LIMIT_MARGIN)) return "limit";
  if (loss !== undefined) return interest.isImplicit && position.limit === null ? "reference" : loss;
  if (!isGain(position)) return "unaffected";
  if (Number(before) <= LIMIT_MARGIN) return "gain";
  if (Number(after) <= 0) return "restored";
  // This outranks the preferences of all others, so a faint gain is not enough.
  return position.hasWon || isClearEffect(effect) ? "nearer" : "gain";
}

/** Whether the change takes the interest past a limit that it is within now. */
export function crossesLimit(position: Position): boolean {
  const { interest, limit, effect } = position;
  return (
    causeOf(position) === "limit" && excessOverLimit(interest, limit, effect?.current ?? 0) <= LIMIT_MARGIN
  );
}

/** Whether the interest may yet veto a change that restores another's limit. */
export function mayVeto(position: Position): boolean {
  const { interest, limit, effect } = position;
  if (effect === undefined) return false;
  const isNear = Math.abs(excessOverLimit(interest, limit, effect.candidate)) < (effect.error ?? 0);
  return (isNear && !isGain(position)) || causeOf({ ...position, isSensitive: true }) === "limit";
}

/** Whether further rounds are unlikely to change the interest's vote. */
export function isResolved(position: Position, rounds: number): boolean {
  const { interest, limit, effect, unnoticed, isSensitive, isRelated } = position;
  if (effect === undefined) return true;
  if (effect.error === null) return false;
  const { gain, error, candidate } = effect;
  if (Math.abs(excessOverLimit(interest, limit, candidate)) < error && rounds < PRECISE.rounds) return false;
  if (Math.abs(gain) > Z.other.loss * error) return true;
  const mayBeLoss = unnoticed.loss - gain > GAIN_MIN && -gain > LOSS_Z.faint * error;
  if (mayBeLoss && !isSensitive)
    return isRelated === true && rounds >= PRECISE.rounds && -gain > LOSS_Z.likely * error;
  const mayHideLoss = (isSensitive || isRelated) && unnoticed.loss - gain + error > LOSS.possible;
  if (mayHideLoss && !isOpposing(position)) return false;
  return error <= PRECISE.error || rounds >= PRECISE.rounds;
}

const DECISIONS: Readonly<Record<StanceCause, Stance["decision"]>> = {
  ...{ gain: "accept", restored: "accept", nearer: "accept", slo: "accept", unaffected: "abstain" },
  ...{ range: "accept", in_force: "accept" },
  ...{ loss: "reject", accumulated: "reject", limit: "reject", reference: "reject", harm: "reject" },
};

/** Whether the interest would vote against the change. */
export function isOpposing(position: Position): boolean {
  return DECISIONS[causeOf(position)] === "reject";
}

function stanceWith(
  { interest, limit, effect }: Position,
  cause: StanceCause,
  agents: readonly string[],
): Stance {
  const decision = DECISIONS[cause];
  const size = Math.max(1, Math.round(MILLIONTHS * Math.min(GAIN_MAX, Math.abs(effect?.gain ?? 0))));
  const score = { accept: size, reject: -size, abstain: 0 }[decision];
  const { current = null, candidate = null } = effect ?? {};
  return { interest: interest.id, agents, decision, cause, score, current, candidate, limit };
}

/** What the trial has shown beside its effects: that the change improves a missed SLO or a broken constraint, or does harm. */
export type TrialOutcome = "repairs_slo" | "repairs_constraint" | "harms" | "neutral";

/** `isCrossing`: the change takes an interest past a limit that it is within now. */
function priorityOf(
  causes: readonly StanceCause[],
  isCrossing: boolean,
  outcome: TrialOutcome,
  hasDefect: HasDefect,
): Priority {
  const isVetoed = causes.some(
    (cause) => cause === "limit" || (cause === "reference" && outcome === "neutral"),
  );
  if (outcome === "harms") return "harm";
  if (outcome === "repairs_slo" && !(isVetoed && hasDefect(INTEREST_BUGS.vetoesRepair))) return "slo";
  const restores = causes.includes("restored") || outcome === "repairs_constraint";
  // An interest without a limit of its own, or past it anyway, gives way to one that comes back within its limit.
  if (isCrossing || (isVetoed && !restores)) return "veto";
  return (restores || causes.includes("nearer")) && !hasDefect(INTEREST_BUGS.leavesLimitBroken)
    ? "limit"
    : "protocol";
}

export function stakesOf(
  positions: readonly Position[],
  outcome: TrialOutcome,
  agentsOf: (interest: Interest) => readonly string[],
  hasDefect: HasDefect = () => false,
): Stakes {
  const own = positions.map((one) => causeOf(one, hasDefect));
  const isCopied = hasDefect(INTEREST_BUGS.copiesVerdict) && positions.some(({ hasWon }) => hasWon);
  const causes = isCopied ? own.map((): StanceCause => "gain") : own;
  const isCrossing = positions.some((one, at) => causes[at] === "limit" && crossesLimit(one));
  const priority = priorityOf(causes, isCrossing, outcome, hasDefect);
  const stances = positions.map((one, at) => {
    const cause = causes[at] ?? "unaffected";
    const overruled = priority === "limit" && (cause === "reference" || cause === "limit") ? "loss" : cause;
    return stanceWith(
      one,
      priority === "slo" || priority === "harm" ? priority : overruled,
      agentsOf(one.interest),
    );
  });
  return { priority, stances };
}

/** The loss since the interest's reference, after an accepted change. A loss that it has voted on is settled, and moves the reference. */
export function unnoticedAfter(
  before: UnnoticedLoss,
  { cause }: Stance,
  effect: Effect | undefined,
): UnnoticedLoss {
  if (effect === undefined) return before;
  const loss = ["unaffected", "gain", "nearer"].includes(cause) ? before.loss - effect.gain : 0;
  const error = effect.error ?? 0;
  return loss <= 0 ? NOTHING_UNNOTICED : { loss, variance: before.variance + error * error };
}
