/** What the search has achieved, and how that compares with random search, in one sentence. */

import { baselinesText, scoreText } from "#dashboard/parts/picture/score.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { TableBaselines } from "#ml/scoring/index.ts";
import type { SearchSummary } from "../readings.ts";
import type { PipelinesData } from "../view/pipelines-view.ts";
import { pathToBest } from "./family-tree.ts";

interface Standing {
  /** Random search's score, on the same rows as the agents'. */
  readonly other: number;
  /** 0 if the gap is within the sampling error. R² has no such simple error, and gets 0.02. */
  readonly lead: -1 | 0 | 1;
}

export function standingOf({
  best,
  testScore,
  randomSearch,
  metric,
  rows,
}: SearchSummary): Standing | undefined {
  const other = testScore === null ? randomSearch?.validationScore : randomSearch?.testScore;
  if (best === null || other == null) return undefined;
  const [own, count] = testScore === null ? [best.validationScore, rows.validation] : [testScore, rows.test];
  const margin = metric === "r2" ? 0.02 : 1.96 * Math.sqrt((own * (1 - own) + other * (1 - other)) / count);
  return { other, lead: Math.abs(own - other) <= margin ? 0 : own > other ? 1 : -1 };
}

const VERDICTS = { [-1]: "does better", 0: "does about as well", 1: "does worse" } as const;

/** A search that has found nothing better than a baseline is no success, however it compares with random search. */
export function outcomeOf(data: PipelinesData): TopicOutcome {
  const outcome = searchOutcomeOf(data);
  const verdict = data.report?.verdict;
  const isTrouble = verdict?.tone === "bad" || verdict?.tone === "warning";
  return isTrouble && outcome.tone !== "bad"
    ? { tone: "warning", text: `${outcome.text} ${verdict.text}` }
    : outcome;
}

/** The model that an export writes, beside the baselines on the same rows. */
export function exportedText(
  { search, report }: PipelinesData,
  onValidation: TableBaselines | undefined,
): string | undefined {
  if (search.exported === null || onValidation === undefined) return undefined;
  const { pipeline, score, split, trainingRows, availableRows } = search.exported;
  const baselines = report === null ? onValidation : { metric: report.metric, ...report.baselines };
  const sample =
    trainingRows < availableRows
      ? ` It is fitted on a random sample of ${formatCount(trainingRows)} of the ${formatCount(availableRows)} training rows.`
      : "";
  return `An export writes ${pipeline}: ${scoreText(score, search.metric === "r2")} on the ${split} rows (${baselinesText(baselines)}).${sample}`;
}

function searchOutcomeOf(data: PipelinesData): TopicOutcome {
  const { search } = data;
  const { best, testScore, phase, rows } = search;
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
    ? `The best pipeline scores ${score(search.exported?.score ?? testScore)} on ${rows.test} test rows that the search never saw.`
    : changes === 0
      ? `The best pipeline so far is that of round ${best.round}, with ${own}.`
      : `${changes === 1 ? "One change" : `${changes} changes, one step at a time,`} raised the pipeline from ${score(path[0]?.score ?? 0)} to ${own}.`;
  const isOver = phase === "wait" || isTested;
  const tone = isOver ? (isTested || changes > 0 ? "good" : "neutral") : "pending";
  const standing = standingOf(search);
  if (standing === undefined) return { tone, text: found };
  const { lead, other } = standing;
  // Only beating the baseline is a success.
  return {
    tone: isOver && lead <= 0 ? (lead < 0 ? "warning" : "neutral") : tone,
    text: `${found} Random search ${VERDICTS[lead]} with as many evaluations: ${score(other)}.`,
  };
}
