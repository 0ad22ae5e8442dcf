/** Labels for a study's parts, and the ranking of its trials. */

import { formatNumber } from "#dashboard/parts/widgets/format.ts";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";

const SAMPLERS: Readonly<Record<string, string>> = {
  auto: "automatic (Gaussian process with a trust region)",
  random: "random search",
  hill_climb: "hill climbing",
  halving: "coordinated halving",
  tpe: "TPE",
  gp: "Gaussian process",
  cmaes: "CMA-ES",
};

const PRUNERS: Readonly<Record<string, string>> = {
  none: "none",
  median: "median",
  successive_halving: "successive halving (after 1, 2 and 4 evaluations)",
};

export function plannerText({ sampler, pruner }: StudyRow): string {
  return `Sampler: ${SAMPLERS[sampler] ?? sampler}. Pruner: ${PRUNERS[pruner] ?? pruner}.`;
}

export const STATE_WORDS: Readonly<Record<TrialRow["state"], string>> = {
  running: "running",
  complete: "complete",
  pruned: "pruned",
  fail: "failed",
};

/** Turns `learning_rate` into `learning rate`. */
export const parameterText = (name: string): string => name.replaceAll("_", " ");

export function errorText(error: number | null): string {
  return error === null ? formatNumber(null) : formatNumber(100 * error, "%");
}

export const valueText = (value: number | undefined): string => formatNumber(value ?? null);

export type Told = TrialRow & { readonly error: number };

/** The trials that have a result, best first. Pruned trials rank below all completed ones. */
export function rankedTrials({ trials }: StudyRow): readonly Told[] {
  const told = Object.values(trials).filter((trial): trial is Told => trial.error !== null);
  return told.sort(
    (a, b) =>
      Number(a.state === "pruned") - Number(b.state === "pruned") || a.error - b.error || a.number - b.number,
  );
}

/** The smallest error that the scale distinguishes. Below it, differences come down to single digits of the validation set. */
export const ERROR_MIN = 0.01;
