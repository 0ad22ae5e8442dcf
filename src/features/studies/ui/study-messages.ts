/** Words and orders of a study: how its parts are called, and which trials are better than others. */

import type { VariablesAssigns } from "../../../host/assigns/views.ts";
import { formatNumber } from "../../../web/widgets/format.ts";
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

/** `learning rate` */
export const parameterText = (name: string): string => name.replaceAll("_", " ");

export function errorText(error: number | null): string {
  return error === null ? formatNumber(null) : formatNumber(100 * error, "%");
}

export const valueText = (value: number | undefined): string => formatNumber(value ?? null);

export type Told = TrialRow & { readonly error: number };

/** Trials with a result, the best first; who was stopped early comes after all who were not. */
export function rankedTrials({ trials }: StudyRow): readonly Told[] {
  const told = Object.values(trials).filter((trial): trial is Told => trial.error !== null);
  return told.sort(
    (a, b) =>
      Number(a.state === "pruned") - Number(b.state === "pruned") || a.error - b.error || a.number - b.number,
  );
}

/** How well the agents read before a moment, and how well now. */
export function accuracyText(accuracy: VariablesAssigns["accuracy"], atUs: number): string {
  const before = accuracy.findLast((point) => point.atUs <= atUs);
  const text = (mean: number | undefined) => formatNumber(mean === undefined ? null : 100 * mean, "%");
  return `accuracy: ${text(before?.mean)} before, ${text(accuracy.at(-1)?.mean)} now`;
}

/** Least error drawn apart: below it one digit more or less decides. */
export const ERROR_MIN = 0.01;

/** Place of an error from 0 (the least) to 1 (all wrong), on a logarithmic scale: what matters happens below 10 %. */
export function errorPlace(error: number): number {
  return 1 - Math.log(Math.max(ERROR_MIN, error)) / Math.log(ERROR_MIN);
}
