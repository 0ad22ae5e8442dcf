/** Judges the agents against no tuning and the best fixed value, and writes the headline from that verdict. */

import { formatCount } from "#analysis/figures/numbers.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import type { Band } from "#analysis/variants/band.ts";
import { isClearlyMore } from "#analysis/variants/chance.ts";
import { pluralize } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { TopicOutcome } from "../../../parts/picture/contract.ts";
import type { TuningData } from "../view/assigns.ts";
import { compareGoals, losesMoreThanUntuned, type Standings } from "./standings.ts";
import { formatValue, nameSubject, TUNER_TITLES } from "./words.ts";

export type Verdict =
  | "pending"
  | "tuning harms"
  | "agents break a constraint"
  | "agents keep a constraint"
  | "fixed keeps a constraint"
  | "fixed is enough"
  | "fixed is ahead"
  | "tie"
  | "agents are ahead"
  | "no fixed value suits";

/** Invariant: harm is named as soon as the run without tuning shows it. Every other verdict waits for the best fixed value. */
export function judgeTuning({ agents, untuned, best }: Standings, band: Pick<Band, "rows">): Verdict {
  if (untuned?.lost == null) return "pending";
  if (agents.breaksConstraint && !untuned.breaksConstraint) return "agents break a constraint";
  const isKeeping = untuned.breaksConstraint && !agents.breaksConstraint;
  if (isClearlyMore(agents.lost, untuned.lost) && !isKeeping) return "tuning harms";
  if (best?.lost == null) return "pending";
  if (best.breaksConstraint && !agents.breaksConstraint) return "agents keep a constraint";
  if (agents.breaksConstraint && !best.breaksConstraint) return "fixed keeps a constraint";
  // A period without events has no verdict for any value. Otherwise a blank means that this value's run did not get there.
  const suits = ({ works }: Band["rows"][number]): boolean =>
    works.every((one, at) => one ?? band.rows.every((row) => row.works[at] === null));
  if (isClearlyMore(best.lost, agents.lost))
    return band.rows.some(suits) ? "agents are ahead" : "no fixed value suits";
  if (!best.breaksConstraint && band.rows.some((row) => row.value === best.value && suits(row)))
    return "fixed is enough";
  return isClearlyMore(agents.lost, best.lost) ? "fixed is ahead" : "tie";
}

export interface Headline {
  /** The verdict, and then the figures behind it. */
  readonly sentences: readonly [string, string];
  readonly tone: TopicOutcome["tone"];
}

/** For a run or a variable without totals. */
export function describePath({ path, trials, variable, tuner }: TuningData): Headline {
  const [name, value] = [labelVariable(variable), formatValue(variable, variable.value)];
  const subject = variable.title === undefined ? name : variable.isLabel ? `“${name}”` : `The ${name}`;
  const initial = formatValue(variable, path[0]?.value ?? variable.value);
  const changes = pluralize(path.length - 1, "change");
  const tried = new Set(trials.map((one) => one.value)).size;
  return {
    tone: "neutral",
    sentences: [
      path.length < 2
        ? `${subject} is still ${value}.`
        : initial === value
          ? `${subject} is back at ${value} after ${changes}.`
          : `${subject} went from ${initial} to ${value}${path.length > 2 ? ` in ${changes}` : ""}.`,
      tuner === "off"
        ? "Tuning is off."
        : tried === 0
          ? ""
          : `${TUNER_TITLES[tuner]} tried ${pluralize(tried, "value")}.`,
    ],
  };
}

const LOSS_WORDS = { requests: ["lost", "request", "requests"], events: ["had", "miss", "misses"] } as const;

/** "lost 1 190 requests". */
function describeLoss(unit: Standings["unit"], count: number): string {
  const [verb, one, many] = LOSS_WORDS[unit];
  return `${verb} ${pluralize(count, one, many).replace(/^\d+/, count === 0 ? "no" : formatCount(count))}`;
}

/** "lost 48% fewer requests". It says 100% only of a run that lost nothing. */
function describeLead(unit: Standings["unit"], less: number, more: number): string {
  const [verb, , many] = LOSS_WORDS[unit];
  return `${verb} ${less === 0 ? 100 : Math.min(99, Math.round(100 * (1 - less / more)))}% fewer ${many}`;
}

/**
 * Where the agents lost clearly more than no tuning: how much of their loss fell in the seconds of live trials. It names no cause,
 * and is left out once the run has forgotten its first trials.
 */
export function describeTrialLosses(
  { liveTrials: { sinceS, spans } }: TuningData,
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
  return `${part} of the agents' ${whole} fell in the ${onTrial.length}\u00a0s in which a value was on trial.`;
}

export function describeVerdict(
  verdict: Verdict,
  standings: Standings,
  { variable, tuner }: TuningData,
  period: "day" | "run",
): Headline {
  const { agents, best, untuned, unit } = standings;
  const [who, subject] = [TUNER_TITLES[tuner], nameSubject(variable)];
  const fixed = `A fixed ${subject} of ${formatValue(variable, best?.value ?? variable.value)}`;
  const [own, ofBest, ofUntuned] = [agents.lost, best?.lost ?? 0, untuned?.lost ?? 0];
  const lost = (count: number): string => describeLoss(unit, count);
  const fewer = (less: number, more: number): string => describeLead(unit, less, more);
  const both = `It ${lost(ofBest)}, and ${who.toLowerCase()} ${own === 0 ? "none" : formatCount(own)}.`;
  const againstUntuned = `${who} ${lost(own)}, against ${ofUntuned === 0 ? "none" : formatCount(ofUntuned)} without tuning.`;
  // Where a user's service loses nothing either way, the agents' work shows only in the tuned metric.
  const tuned =
    own + ofUntuned === 0 && standings.rule == null
      ? compareGoals(standings).find(({ isTuned }) => isTuned)
      : undefined;
  const headlines: Readonly<Record<Verdict, readonly [Headline["tone"], string, string]>> = {
    pending: [
      "pending",
      untuned?.lost == null ? `${who} ${lost(own)}.` : againstUntuned,
      "Fixed values are being tried…",
    ],
    "tuning harms": ["bad", "Tuning did harm here.", againstUntuned],
    "agents break a constraint": [
      "bad",
      "Tuning did harm here.",
      `${who} broke a constraint that holds without tuning.`,
    ],
    "agents keep a constraint": [
      "good",
      `The best fixed ${subject} breaks a constraint.`,
      `${who} kept it, and ${lost(own)}.`,
    ],
    "fixed keeps a constraint": [
      "warning",
      `${fixed} is ahead so far.`,
      `It keeps a constraint that ${who.toLowerCase()} broke.`,
    ],
    "fixed is enough": tuned
      ? [
          "neutral",
          `${fixed} meets the objectives too.`,
          `${who}${who.endsWith("s") ? "'" : "'s"} ${tuned.text}.`,
        ]
      : ["neutral", `${fixed} is enough here.`, both],
    "fixed is ahead": [
      "warning",
      `${fixed} is ahead so far.`,
      ofBest === 0 ? both : `It ${fewer(ofBest, own)} than ${who.toLowerCase()}.`,
    ],
    tie: ["neutral", `${fixed} does about as well.`, both],
    "agents are ahead": [
      "good",
      `${who} ${tuner === "off" ? "is" : "are"} ahead.`,
      `${tuner === "off" ? "It" : "They"} ${fewer(own, ofBest)} than the best fixed ${subject}.`,
    ],
    "no fixed value suits": [
      "good",
      `No fixed ${subject} suits this ${period}.`,
      `${who} ${fewer(own, ofBest)} than the best one.`,
    ],
  };
  const [tone, ...sentences] = headlines[verdict];
  return { tone, sentences };
}

/** The verdict, or else the variable's path: before the first request, and where the other runs are missing or have failed. */
export function writeHeadline(
  data: TuningData,
  standings: Standings | null,
  band: Band | null,
  period: "day" | "run",
): Headline {
  if (standings === null || band === null || standings.sent + standings.agents.lost === 0)
    return describePath(data);
  const verdict = judgeTuning(standings, band);
  const hasFailed = verdict === "pending" && band.problem !== null;
  return hasFailed ? describePath(data) : describeVerdict(verdict, standings, data, period);
}
