/** What the last round did to the global model, in one sentence, and what to try next. */

import { sum } from "#beam/numeric/index.ts";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Aggregator } from "../model/names.ts";
import type { FederatedData } from "../view/federated-view.ts";

export const RULES: Readonly<Record<Aggregator, { readonly name: string; readonly method: string }>> = {
  mean: { name: "The plain mean", method: "averages all updates" },
  median: { name: "The median", method: "takes the middle value of each weight" },
  trimmed_mean: { name: "The trimmed mean", method: "drops each weight's extremes" },
  krum: { name: "Krum", method: "keeps only the most central update" },
  multi_krum: { name: "Multi-Krum", method: "drops the updates farthest from the rest" },
};

/** Of the updates of the last round. */
export interface Tally {
  readonly kept: number;
  readonly poisonedKept: number;
  readonly rejected: number;
  readonly poisonedRejected: number;
}

export function tallyOf({ clients }: FederatedData): Tally {
  const updates = clients.flatMap(({ update }) => update ?? []);
  const count = (isRejected: boolean, onlyPoisoned: boolean): number =>
    updates.filter((one) => one.isRejected === isRejected && (one.isPoisoned || !onlyPoisoned)).length;
  return {
    kept: count(false, false),
    poisonedKept: count(false, true),
    rejected: count(true, false),
    poisonedRejected: count(true, true),
  };
}

/** An honest update can point backwards too, and Krum may select it. That is no attack. */
export function isPulledBackwards(data: FederatedData): boolean {
  return data.last !== null && data.last.step.x < 0 && tallyOf(data).poisonedKept > 0;
}

/** Of a client's rows, the share that would have to change class to match the mix of all. Chance alone stays below it. */
const SKEW_MIN = 0.2;

/** Whether the shards are non-IID. With a large α they are not. */
export function isSkewed({ clients }: FederatedData): boolean {
  const all = sum(clients.flatMap(({ counts }) => counts));
  const shareOf = (i: number): number => sum(clients.map(({ counts }) => counts[i] ?? 0)) / all;
  return clients.some(
    ({ counts }) => sum(counts.map((count, i) => Math.abs(count / sum(counts) - shareOf(i)))) / 2 > SKEW_MIN,
  );
}

/** More than the scatter between rounds. */
const FALL_MIN = 0.15;

function peakOf({ accuracy }: FederatedData): number {
  return Math.max(...accuracy.map((value) => value ?? 0));
}

function hasFallen(data: FederatedData): boolean {
  return data.summary.accuracy < peakOf(data) - FALL_MIN;
}

export function outcomeOf(data: FederatedData): TopicOutcome {
  const { summary, last, isRegression, clients } = data;
  const score = (value: number): string => scoreText(value, isRegression);
  const [now, peak] = [score(summary.accuracy), score(peakOf(data))];
  if (summary.isStalled) {
    const cause = summary.coordinator === null ? "the cluster has no leader" : "no round is being committed";
    return { tone: "bad", text: `Training has stalled at ${now}, because ${cause}.` };
  }
  if (last === null) return { tone: "pending", text: "The clients are computing their first updates." };
  const { poisonedKept, poisonedRejected } = tallyOf(data);
  const { name } = RULES[last.rule];
  if (poisonedKept > 0) {
    const cause = `${name} let ${counted(poisonedKept, "poisoned update")} in`;
    if (hasFallen(data)) return { tone: "bad", text: `${cause}, so the model fell from ${peak} to ${now}.` };
    return {
      tone: summary.accuracy < 0.5 ? "bad" : "warning",
      text: `${cause}, against the honest ones: the model is at ${now}.`,
    };
  }
  if (hasFallen(data))
    return {
      tone: "warning",
      text: `No poisoned update counts now, but the model is at ${now}, down from ${peak}.`,
    };
  if (poisonedRejected > 0) {
    const cause = `${name} rejected ${counted(poisonedRejected, "poisoned update")} as ${poisonedRejected === 1 ? "an outlier" : "outliers"}`;
    const { baselineAccuracy: baseline } = summary;
    const compared = baseline === undefined ? "" : ` With the plain mean it is at ${score(baseline)}.`;
    const tone = summary.accuracy < 0.5 ? "warning" : "good";
    return { tone, text: `${cause}, and the model is at ${now}.${compared}` };
  }
  const missing = clients.filter(({ update }) => update === null).length;
  const absence = missing === 0 ? "" : ` The last round had no update from ${missing} of them.`;
  return {
    tone: "neutral",
    text: `${counted(clients.length, "client")} trained one model to ${now} in ${counted(summary.round, "round")}, without sharing any data.${absence}`,
  };
}

export function nextStepOf(data: FederatedData): "poison" | "useMean" | "restart" {
  const { poisoned, aggregator } = data.summary;
  if (poisoned === 0) return "poison";
  return aggregator === "mean" || hasFallen(data) ? "restart" : "useMean";
}
