/** How much training a study has done and saved, and what it has found. */

import { percentText } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { StudyRow, TrialRow } from "../view/study-assigns.ts";
import { rankedTrials, type Told } from "./study-messages.ts";

/** A step is the training up to one evaluation. */
export interface StepCount {
  readonly ran: number;
  /** Trials that were pruned before it. */
  readonly saved: number;
  /** Trials that were pruned right after it. */
  readonly pruned: number;
}

export function stepCounts({ trials, measurementsMax }: StudyRow): readonly StepCount[] {
  const all = Object.values(trials);
  const count = (test: (trial: TrialRow) => boolean): number => all.filter(test).length;
  return Array.from({ length: measurementsMax }, (_, step) => ({
    ran: count(({ curve }) => curve.length > step),
    saved: count(({ state, curve }) => state === "pruned" && curve.length <= step),
    pruned: count(({ state, curve }) => state === "pruned" && curve.length === step + 1),
  }));
}

export function totalOf(counts: readonly StepCount[], field: keyof StepCount): number {
  return counts.reduce((sum, one) => sum + one[field], 0);
}

export function bestOf(study: StudyRow): Told | undefined {
  return rankedTrials(study).find(({ state }) => state === "complete");
}

export function studyOutcome(study: StudyRow): TopicOutcome {
  if (study.pid === null)
    return { tone: "warning", text: "The study server is down. Its trials are on disk." };
  const [counts, best, trials] = [stepCounts(study), bestOf(study), Object.values(study.trials)];
  const running = trials.filter(({ state }) => state === "running").length;
  if (best === undefined)
    return {
      tone: "pending",
      text: `The agents train ${counted(running, "model")}, each with its own hyperparameters.`,
    };
  const isOver = running === 0 && (trials.at(-1)?.number ?? 0) >= study.trialsMax;
  const [ran, saved, pruned] = [totalOf(counts, "ran"), totalOf(counts, "saved"), totalOf(counts, "pruned")];
  const found = `found a ${percentText(1 - best.error)} model in ${ran} steps of training`;
  if (pruned === 0) {
    const why =
      study.pruner === "none"
        ? "Without pruning even hopeless trials train to the end"
        : "No trial has been pruned";
    return {
      tone: "neutral",
      text: `${why}: ${isOver ? "" : "so far "}${counted(trials.length, "trial")} ${found}.`,
    };
  }
  return {
    tone: isOver ? "good" : "neutral",
    text: `Pruning ${pruned} of ${counted(trials.length, "trial")}${isOver ? "" : " so far"} ${found} instead of ${ran + saved}.`,
  };
}
