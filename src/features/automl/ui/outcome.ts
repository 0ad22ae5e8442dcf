/** What the search has achieved, and how that compares with random search, in one sentence. */

import { scoreText } from "../../../web/picture/score.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import type { SearchSummary } from "../readings.ts";
import type { PipelinesData } from "../view/pipelines-view.ts";
import { pathToBest } from "./family-tree.ts";

/** Whether a score is ahead of another by more than the sampling error. R² has no such simple error, and gets 0.02. */
function leadOf({ metric }: SearchSummary, own: number, other: number, rows: number): -1 | 0 | 1 {
  const margin = metric === "r2" ? 0.02 : 1.96 * Math.sqrt((own * (1 - own) + other * (1 - other)) / rows);
  return Math.abs(own - other) <= margin ? 0 : own > other ? 1 : -1;
}

const VERDICTS = { [-1]: "does better", 0: "does about as well", 1: "does worse" } as const;

export function outcomeOf(data: PipelinesData): TopicOutcome {
  const { search } = data;
  const { best, testScore, randomSearch: random, phase, rows } = search;
  const score = (value: number): string => scoreText(value, search.metric === "r2");
  if (search.isStalled) {
    const cause =
      search.coordinator === null ? "the cluster has no leader" : "no agent's answer is being committed";
    return { tone: "bad", text: `The search has stalled, because ${cause}.` };
  }
  if (best === null) return { tone: "pending", text: "The agents are measuring the first pipeline." };
  const isTested = testScore !== null;
  const path = pathToBest(data);
  const changes = path.length - 1;
  const own = score(best.validationScore);
  if (search.rounds.length === 1 && phase === "wait")
    return {
      tone: "neutral",
      text: `The first pipeline scores ${own}. The agents can improve it by changing one step at a time.`,
    };
  const found = isTested
    ? `The best pipeline scores ${score(testScore)} on ${rows.test} test rows that the search never saw.`
    : changes === 0
      ? `The best pipeline so far is that of round ${best.round}, with ${own}.`
      : `${changes === 1 ? "One change" : `${changes} changes, one step at a time,`} raised the pipeline from ${score(path[0]?.score ?? 0)} to ${own}.`;
  const isOver = phase === "wait" || isTested;
  const other = isTested ? random?.testScore : random?.validationScore;
  const tone = isOver ? (isTested || changes > 0 ? "good" : "neutral") : "pending";
  if (other == null) return { tone, text: found };
  const lead = leadOf(
    search,
    testScore ?? best.validationScore,
    other,
    isTested ? rows.test : rows.validation,
  );
  return {
    tone: isOver && lead < 0 ? "warning" : tone,
    text: `${found} Random search ${VERDICTS[lead]} with as many evaluations: ${score(other)}.`,
  };
}
