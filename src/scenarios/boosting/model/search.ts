/**
 * Which hyperparameters to try next: a coordinate search. It follows a direction while the agents accept its steps, and gives
 * the direction up after one failure.
 */

import { isSameValues, RANGES, type Tuned } from "./parameters.ts";

export type Move = { readonly field: keyof Tuned; readonly isUp: boolean };

export type Trial = {
  readonly agent: string;
  readonly values: Tuned;
  /** Null for a baseline: the variables' own values. */
  readonly move: Move | null;
  readonly validationLoss: number;
  readonly rounds: number;
  /** Only a trial that is clearly better than the variables' values is put to the vote. */
  readonly outcome: "baseline" | "no_gain" | "voting" | "accepted" | "rejected";
  /** How many proposals the platform had opened before it. */
  readonly opened: number;
};

export type Candidate = Pick<Trial, "values" | "move">;

interface Limits {
  readonly trials: number;
  readonly rounds: number;
  /** Whether a trial sees less than half of the training rows. */
  readonly isSampled: boolean;
}

/** Of the loss. A smaller gain is not worth a change, and often not real. */
const GAIN_MIN = 0.003;
/** Two similar models differ on a row by about this share of the mean loss, so their losses on n rows differ by 1/√n of it by chance. */
const ROW_NOISE = 0.3;

const MOVES: readonly Move[] = [
  { field: "learningRate", isUp: true },
  { field: "depth", isUp: true },
  { field: "depth", isUp: false },
  { field: "l2", isUp: true },
  { field: "learningRate", isUp: false },
  { field: "l2", isUp: false },
];

export function trialsSpent(trials: readonly Trial[]): number {
  return trials.filter(({ move }) => move !== null).length;
}

/** Undefined when tuning is over. */
export function nextCandidate(
  trials: readonly Trial[],
  current: Tuned,
  limits: Limits,
): Candidate | undefined {
  if (trialsSpent(trials) >= limits.trials) return undefined;
  const baseline = trialOf(trials, current);
  if (baseline === undefined) return { values: current, move: null };
  return MOVES.filter((move) => !isClosed(trials, move) && isPromising(move, baseline, limits))
    .map((move) => ({ values: moved(current, move), move }))
    .find(({ values }) => trialOf(trials, values) === undefined);
}

export function isWorthProposing(
  trials: readonly Trial[],
  current: Tuned,
  loss: number,
  validationRows: number,
): boolean {
  const gainMin = Math.max(GAIN_MIN, ROW_NOISE / Math.sqrt(validationRows));
  return loss < (1 - gainMin) * (trialOf(trials, current)?.validationLoss ?? 0);
}

function trialOf(trials: readonly Trial[], values: Tuned): Trial | undefined {
  return trials.find((trial) => isSameValues(trial.values, values));
}

/** A step in this direction has failed, or one in the opposite direction has succeeded. */
function isClosed(trials: readonly Trial[], { field, isUp }: Move): boolean {
  return trials.some(
    ({ move, outcome }) => move?.field === field && (move.isUp === isUp) !== (outcome === "accepted"),
  );
}

function isPromising({ field, isUp }: Move, { rounds }: Trial, limits: Limits): boolean {
  // A higher rate helps only a fit that runs out of rounds, and a lower one needs twice as many.
  if (field === "learningRate")
    return isUp ? rounds >= 0.95 * limits.rounds : !limits.isSampled && 2 * rounds <= limits.rounds;
  // A sample favours a simpler model than all rows do, so it counts only as evidence for a richer one.
  return !limits.isSampled || isUp === (field === "depth");
}

function moved(values: Tuned, { field, isUp }: Move): Tuned {
  const value = values[field];
  const depthStep = Math.max(1, Math.round(value / 3));
  const [lower, higher] = {
    depth: [value - depthStep, value + depthStep],
    learningRate: [value / 2, value * 2],
    l2: [value / 10, value === 0 ? 1 : value * 10],
  }[field] as [number, number];
  const { min, max } = RANGES[field];
  return { ...values, [field]: Math.max(min, Math.min(max, isUp ? higher : lower)) };
}
