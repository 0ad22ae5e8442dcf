/** The lookup that the picture shows, and in one sentence what memory did: to that trial, or to the whole search. */

import { pluralize } from "#beam/base/index.ts";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { RADIUS } from "../model/vector-store.ts";
import type { MemoryData, RetrievalRow } from "../view/memory-view.ts";
import { changeIn } from "../view/trial-points.ts";
import type { Comparison } from "./comparison.ts";

export type Lookup = Extract<RetrievalRow, { kind: "trial" }>;

/** The newest skip, or else the newest lookup, among those whose neighbours are still remembered. */
export function lookupOf({ retrievals, points }: MemoryData, change?: number): Lookup | undefined {
  const known = new Set(points.map(({ id }) => id));
  const lookups = retrievals.filter(
    (one): one is Lookup =>
      one.kind === "trial" &&
      (change === undefined || changeIn(one.situation) === change) &&
      one.neighbours.every(({ entry, distance }) => distance > RADIUS || known.has(entry.id)),
  );
  return lookups.find(({ isSkipped }) => isSkipped) ?? lookups[0];
}

/** Accuracy on the digits differs by about this much between runs that differ only by chance. */
const SCATTER = 0.015;

function savingOutcome(
  { withMemory, withoutMemory, stoppedEarly, seconds }: Comparison,
  isRegression: boolean,
): TopicOutcome {
  const score = (value: number): string => scoreText(value, isRegression);
  if (withMemory === undefined || withoutMemory === undefined)
    return {
      tone: "pending",
      text: `Running the first ${seconds} s of this seed again, with and without memory…`,
    };
  if (withMemory.trials >= withoutMemory.trials)
    return {
      tone: "warning",
      text: `Memory saved nothing in the first ${seconds} s: ${pluralize(withMemory.trials, "trial")} with it, ${withoutMemory.trials} without.`,
    };
  const isWorse = withMemory.accuracy < withoutMemory.accuracy - SCATTER;
  const tone = isWorse ? "warning" : withMemory.trials < 0.9 * withoutMemory.trials ? "good" : "neutral";
  const saving = `By skipping known failures, the agents ran ${pluralize(withMemory.trials, "trial")} instead of ${withoutMemory.trials}. Their model scores ${score(withMemory.accuracy)} with memory and ${score(withoutMemory.accuracy)} without.`;
  if (stoppedEarly === undefined) return { tone, text: saving };
  const lead = withMemory.accuracy - stoppedEarly.accuracy;
  const told = (verdict: string): string =>
    `${saving} Just stopping after ${pluralize(stoppedEarly.trials, "trial")} does ${verdict}: ${score(stoppedEarly.accuracy)}.`;
  if (lead > SCATTER) return { tone, text: told("worse") };
  // Only beating the simplest way to save the same work is a success.
  return lead < -SCATTER
    ? { tone: "warning", text: told("better") }
    : { tone: tone === "good" ? "neutral" : tone, text: told("as well") };
}

export function outcomeOf(
  data: MemoryData,
  lookup: Lookup | undefined,
  comparison: Comparison | undefined,
): TopicOutcome {
  const { trialsRun, trialsSkipped } = data.summary;
  if (comparison?.problem) return { tone: "bad", text: comparison.problem };
  if (comparison !== undefined) return savingOutcome(comparison, data.isRegression);
  if (!data.usesMemory)
    return {
      tone: "neutral",
      text: `Without memory the agents run every trial, ${trialsRun} so far, even one that has failed before.`,
    };
  if (lookup?.isSkipped) {
    const similar = lookup.neighbours.filter(({ distance }) => distance <= RADIUS).length;
    const text = `${lookup.agent} skipped a trial, because the ${similar} most similar ones in its memory gained nothing. The team has skipped ${trialsSkipped} so far.`;
    return { tone: "neutral", text };
  }
  return {
    tone: "pending",
    text: "The agents try changes to their training settings, and remember how each trial went.",
  };
}
