/** The lookup that the picture shows, and in one sentence what memory did: to that trial, or to the whole search. */

import { scoreText } from "../../../web/picture/score.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import type { Saving } from "../jobs.ts";
import { RADIUS } from "../model/vector-store.ts";
import type { MemoryData, RetrievalRow } from "../view/memory-view.ts";
import { pointOf } from "../view/trial-points.ts";

export type Lookup = Extract<RetrievalRow, { kind: "trial" }>;

export interface Comparison {
  readonly seconds: number;
  /** Undefined while the runs are being computed. */
  readonly saving: Saving | undefined;
  readonly problem: string | null;
}

/** The newest skip, or else the newest lookup, among those whose neighbours are still remembered. */
export function lookupOf({ retrievals, points }: MemoryData, change?: number): Lookup | undefined {
  const known = new Set(points.map(({ id }) => id));
  const lookups = retrievals.filter(
    (one): one is Lookup =>
      one.kind === "trial" &&
      (change === undefined || pointOf(one.situation).change === change) &&
      one.neighbours.every(({ entry, distance }) => distance > RADIUS || known.has(entry.id)),
  );
  return lookups.find(({ isSkipped }) => isSkipped) ?? lookups[0];
}

/** Accuracy on the digits differs by about this much between runs that differ only by chance. */
const SCATTER = 0.015;

function savingOutcome(
  { withMemory, withoutMemory, stoppedEarly }: Saving,
  seconds: number,
  isRegression: boolean,
): TopicOutcome {
  const score = (value: number): string => scoreText(value, isRegression);
  if (stoppedEarly === null)
    return {
      tone: "warning",
      text: `Memory saved nothing in the first ${seconds} s: ${withMemory.trials} trials with it, ${withoutMemory.trials} without.`,
    };
  const isWorse = withMemory.accuracy < withoutMemory.accuracy - SCATTER;
  const lead = withMemory.accuracy - stoppedEarly.accuracy;
  const verdict = Math.abs(lead) <= SCATTER ? "does about as well" : lead > 0 ? "does worse" : "does better";
  return {
    tone: isWorse ? "warning" : withMemory.trials < 0.9 * withoutMemory.trials ? "good" : "neutral",
    text: `By skipping known failures, memory cut ${withoutMemory.trials} trials to ${withMemory.trials}, and scores ${score(withMemory.accuracy)} against ${score(withoutMemory.accuracy)}. Simply stopping early ${verdict}: ${score(stoppedEarly.accuracy)}.`,
  };
}

export function outcomeOf(
  data: MemoryData,
  lookup: Lookup | undefined,
  comparison: Comparison | undefined,
): TopicOutcome {
  const { trialsRun, trialsSkipped } = data.summary;
  if (comparison?.saving !== undefined)
    return savingOutcome(comparison.saving, comparison.seconds, data.isRegression);
  if (comparison?.problem) return { tone: "bad", text: comparison.problem };
  if (!data.usesMemory)
    return {
      tone: "neutral",
      text: `Without memory the agents run every trial, ${trialsRun} so far, and repeat each other's failures.`,
    };
  if (lookup?.isSkipped) {
    const similar = lookup.neighbours.filter(({ distance }) => distance <= RADIUS).length;
    const text = `${lookup.agent} skipped a trial, because the ${similar} most similar ones in its memory gained nothing. The team has skipped ${trialsSkipped} so far.`;
    return { tone: comparison === undefined ? "neutral" : "pending", text };
  }
  return {
    tone: "pending",
    text: "The agents try changes to their training settings, and remember how each trial went.",
  };
}
