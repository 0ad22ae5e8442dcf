/** Writes the page's headline: the verdict on the agents, or else the variable's path. */

import { formatCount } from "#analysis/figures/numbers.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import type { Band } from "#analysis/variants/band.ts";
import {
  describeTuning,
  judgeTuning,
  TUNER_TITLES,
  type Tuner,
  type Verdict,
  type VerdictText,
  type VerdictWords,
} from "#analysis/variants/verdict.ts";
import { pluralize } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { TuningData } from "../view/assigns.ts";
import { compareGoals, losesMoreThanUntuned, type Standings } from "./standings.ts";
import { formatValue } from "./words.ts";

export interface Headline extends VerdictText {
  /** It rests on the totals, and so reaches only as far as they do. */
  readonly hasTotals?: true;
}

const WAITING = "Waiting for totals that include the last change…";

/** Who answers for the open run's losses. The agents do not, once somebody else has set or frozen a live variable. */
export function findTuner({ tuner, intervention }: TuningData): Tuner {
  return intervention ? "off" : tuner;
}

/** For a run or a variable without totals. */
export function describePath({ path, trials, variable, tuner }: TuningData): Headline {
  const [name, value] = [labelVariable(variable), formatValue(variable, variable.value)];
  const subject = variable.title === undefined ? name : variable.isLabel ? `“${name}”` : `The ${name}`;
  const initial = formatValue(variable, path[0]?.value ?? variable.value);
  const count = path.filter((step, at) => at > 0 && step.value !== path[at - 1]?.value).length;
  const changes = pluralize(count, "change");
  // The plot counts the values that were tried for one decision, and a total would seem to contradict that.
  const tried = path.some(({ triedCount }) => triedCount > 1)
    ? 0
    : new Set(trials.map((one) => one.value)).size;
  return {
    tone: "neutral",
    sentences: [
      count === 0
        ? `${subject} is still ${value}.`
        : initial === value
          ? `${subject} is back at ${value} after ${changes}.`
          : `${subject} went from ${initial} to ${value}${count > 1 ? ` in ${changes}` : ""}.`,
      tuner === "off"
        ? "Tuning is off."
        : tried === 0
          ? ""
          : `${TUNER_TITLES[tuner]} tried ${pluralize(tried, "value")}.`,
    ],
  };
}

/**
 * Where the agents lost clearly more than no tuning: how much of their loss fell in the seconds of live trials. It names no cause,
 * and is left out once the run has forgotten its first trials.
 */
export function describeTrialLosses(
  { liveTrials: { sinceS, spans }, intervention }: TuningData,
  standings: Standings,
  untilS: number,
): string | undefined {
  if (sinceS > 0 || !losesMoreThanUntuned(standings)) return undefined;
  const { agents, unit } = standings;
  const onTrial = agents.seconds.filter(
    ({ atS }) => atS <= untilS && spans.some(({ fromS, toS }) => fromS < atS && (toS ?? atS) > atS - 1),
  );
  if (onTrial.length === 0) return undefined;
  const lost = sumBy(onTrial, (second) => second.lost);
  const part = lost === 0 ? "None" : lost === agents.lost ? "All" : formatCount(lost);
  const whole = `${formatCount(agents.lost)} ${unit === "requests" ? "lost requests" : "misses"}`;
  return `${part} of ${intervention ? "this run's" : "the agents'"} ${whole} fell in the ${onTrial.length}\u00a0s in which a value was on trial.`;
}

export function describeVerdict(
  verdict: Verdict,
  standings: Standings,
  data: TuningData,
  period: VerdictWords["period"],
): Headline {
  const { agents, best, untuned, rule } = standings;
  const { variable, isFrozen, intervention } = data;
  const losesNothing = agents.lost + (untuned?.lost ?? 0) === 0 && rule == null;
  return describeTuning(verdict, standings, {
    ...{ variable, period, intervention, tuner: findTuner(data) },
    best: formatValue(variable, best?.value ?? variable.value),
    frozenAt: isFrozen ? formatValue(variable, variable.value) : undefined,
    tunedMetric: losesNothing ? compareGoals(standings).find(({ isTuned }) => isTuned)?.text : undefined,
  });
}

/** The verdict, or else the variable's path: before the first request, and where the other runs are missing or have failed. */
export function writeHeadline(
  data: TuningData,
  standings: Standings | null,
  band: Band | null,
  period: VerdictWords["period"],
): Headline {
  if (standings === null || band === null || standings.sent + standings.agents.lost === 0)
    return describePath(data);
  const verdict = judgeTuning(standings, band);
  const hasFailed = verdict === "pending" && band.problem !== null;
  if (hasFailed) return describePath(data);
  // Totals without a whole second of the last change would judge conditions that are over.
  if (data.changedS !== null && band.untilS < data.changedS + 1 && data.intervention === null)
    return { tone: "pending", sentences: [describePath(data).sentences[0], WAITING] };
  return { ...describeVerdict(verdict, standings, data, period), hasTotals: true };
}
