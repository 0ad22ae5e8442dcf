/**
 * Pools the agents' reports of a trial.
 *
 * An outlier may be a lie, or a rare cost or a harmed agent. A call of `measure` can be repeated, so the coordinator checks
 * each outlier, and a confirmed one counts in full. Training cannot be repeated without the agent's model, but all agents
 * train for the same loss, so there an extreme result counts only if more agents report it than can be liars.
 */

import { addToMoments, EMPTY_MOMENTS, median, mergeMoments, sumBy, varianceOf } from "#beam/numeric/index.ts";
import { type Estimate, testGain, withFewValues, Z_95 } from "../measure/index.ts";
import type { Report } from "../model/index.ts";
import {
  type AgentEvidence,
  type HasDefect,
  liarsTolerated,
  type Pooled,
  type Trial,
  TUNING_BUGS,
  type Verdict,
} from "../model/index.ts";

/** Shares of the current loss. A comparison of training is short-sighted, so a small gain there means nothing. */
const GAIN_MIN = { exact: 1e-12, measure: 0.001, training: 0.02 } as const;
/** Agents draw their validation rows from one set, which holds about so many independent samples. */
export const INDEPENDENT_AGENTS_MAX = 3;
/** A pooled gain so far above the agents' median is no chance difference between honest agents. */
const IMPLAUSIBLE_SPREADS = 10;
/** So many samples see a cost that comes one time in 50 with a chance of 99.8%. */
const PROBATION_SAMPLES = 320;
const PROBATION_ROUNDS_MIN = 2;
/** At the end of a probation, a loss of this share is not kept just because it rests on a few rare events. */
const SEVERE = 0.5;
/** An agent that has not reported may be the one that a change harms, so a gain waits so long for it. */
const WAIT_FOR_LATE_US = { trial: 2_500_000, probation: 4_000_000 } as const;
/** Of validation accuracy or R², against the last good model. */
export const ACCURACY = { collapse: -0.1, decline: -0.03, rise: 0.01, rounds: 3 } as const;

export function withReport(all: readonly AgentEvidence[], report: Report): readonly AgentEvidence[] {
  const known = all.find(({ agent }) => agent === report.agent);
  if (known !== undefined && known.round >= report.round) return all;
  const gains = addToMoments(known?.gains ?? EMPTY_MOMENTS, report.gain);
  const baseLoss = known?.baseLoss ?? report.baseLoss;
  const isUnknown = known?.variance === null || report.variance === null;
  const next: AgentEvidence = {
    agent: report.agent,
    round: report.round,
    baseLoss: baseLoss + (report.baseLoss - baseLoss) / gains.count,
    gains,
    latest: report.gain,
    variance: isUnknown ? null : (known?.variance ?? 0) + (report.variance ?? 0),
    samples: (known?.samples ?? 0) + report.samples,
    isExact: report.isExact && known?.isExact !== false,
    audit: known?.audit === "refuted" ? "refuted" : (report.audit ?? known?.audit ?? null),
    ...((known?.isForged || report.isForged) && { isForged: true }),
  };
  return known === undefined ? [...all, next] : all.map((one) => (one === known ? next : one));
}

/** The reports that stand out from the other agents' in their level, gain or spread. */
export function outliersAmong(
  reports: readonly Report[],
  known: readonly AgentEvidence[],
): readonly Report[] {
  const earlier = known.filter(
    ({ agent, audit }) => audit !== "refuted" && reports.every((one) => one.agent !== agent),
  );
  const all = [
    ...reports,
    ...earlier.map(({ gains, variance, baseLoss }) => ({
      gain: gains.mean,
      baseLoss,
      variance: variance && variance / gains.count,
    })),
  ];
  if (all.length < 2) return [];
  const centre = median(all.map(({ gain }) => gain));
  const noise = Math.sqrt(median(all.map(({ variance }) => variance ?? 0)));
  const spread = Math.max(noise, 1.5 * median(all.map(({ gain }) => Math.abs(gain - centre))));
  // Of two agents that disagree, neither is the majority.
  const limit = all.length === 2 ? 3 * noise : 3 * spread;
  return reports.filter(
    ({ gain, variance }) => Math.abs(gain - centre) > limit || Math.sqrt(variance ?? 0) > 3 * spread,
  );
}

export function ownEstimate({ gains, variance, samples }: AgentEvidence): Estimate {
  if (variance !== null)
    return {
      gain: gains.mean,
      error: withFewValues(Math.sqrt(variance) / gains.count, samples - gains.count),
    };
  const error =
    gains.count < 2 ? null : withFewValues(Math.sqrt(varianceOf(gains) / gains.count), gains.count - 1);
  return { gain: gains.mean, error };
}

function meanOfAll(values: readonly number[]): number {
  return sumBy(values, (value) => value) / values.length;
}

/** The mean after the `count` highest and lowest values are moved to the next one. */
function winsorisedMean(values: readonly number[], count: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  const cut = Math.min(count, Math.floor((sorted.length - 1) / 2));
  const [low, high] = [sorted[cut] as number, sorted.at(-1 - cut) as number];
  return meanOfAll(sorted.map((value) => Math.max(low, Math.min(high, value))));
}

/**
 * More liars than are trimmed may still be a minority. A gain that only they claim gives way to the median. A trial of
 * training is short, so a value can win it and diverge later. Only its probation finds that.
 */
function gainOfTraining(gains: readonly number[], liars: number, error: number): number {
  const [mean, centre] = [winsorisedMean(gains, liars), median(gains)];
  const spread = Math.max(error, median(gains.map((gain) => Math.abs(gain - centre))));
  return mean - centre > IMPLAUSIBLE_SPREADS * spread ? centre : mean;
}

function errorOfMeasure(agents: readonly AgentEvidence[]): number | null {
  if (agents.some(({ variance }) => variance === null)) {
    const all = agents.reduce((merged, { gains }) => mergeMoments(merged, gains), EMPTY_MOMENTS);
    return all.count < 2 ? null : withFewValues(Math.sqrt(varianceOf(all) / all.count), all.count - 1);
  }
  const variance = sumBy(agents, (one) => (one.variance ?? 0) / (one.gains.count * one.gains.count));
  return withFewValues(
    Math.sqrt(variance) / agents.length,
    sumBy(agents, (one) => one.samples - one.gains.count),
  );
}

function errorOfTraining(agents: readonly AgentEvidence[]): number {
  const variances = agents.map(({ variance, gains }) => (variance ?? 0) / (gains.count * gains.count));
  return Math.sqrt(median(variances) / Math.min(agents.length, INDEPENDENT_AGENTS_MAX));
}

/** Whether the gain keeps its sign without the unconfirmed agents that support it most, who could all be liars. */
function survivesLiars(agents: readonly AgentEvidence[], sign: number, liars: number): boolean {
  const doubted = agents
    .filter(({ audit }) => audit !== "confirmed")
    .toSorted((a, b) => sign * (b.gains.mean - a.gains.mean))
    .slice(0, liars);
  const rest = agents.filter((one) => !doubted.includes(one));
  return rest.length > 0 && sign * meanOfAll(rest.map(({ gains }) => gains.mean)) > 0;
}

/** `teamSize` is the number of agents that are up, and `elapsedUs` the age of the trial. A verdict of null means "measure more". */
export function judgeByAgents(
  trial: Trial,
  { teamSize, elapsedUs }: { readonly teamSize: number; readonly elapsedUs: number },
  hasDefect: HasDefect,
): { readonly pooled: Pooled | null; readonly verdict: Verdict | null } {
  const { source, rounds, roundsMax, metric } = trial;
  const isGullible = hasDefect(TUNING_BUGS.believesLiars);
  const agents = trial.agents.filter(({ audit }) => isGullible || audit !== "refuted");
  const liars = isGullible ? 0 : liarsTolerated(teamSize);
  const isLast = rounds >= roundsMax;
  if (agents.length === 0 || (trial.agents.length <= teamSize / 2 && !isLast))
    return { pooled: null, verdict: isLast ? "no_data" : null };
  const isAudited = source === "measure" && !hasDefect(TUNING_BUGS.trimsHarm);
  const centreOf = (values: readonly number[]): number =>
    isAudited || isGullible
      ? meanOfAll(values)
      : source === "training"
        ? winsorisedMean(values, liars)
        : median(values);
  const baseLoss = centreOf(agents.map((one) => one.baseLoss));
  const error = isAudited ? errorOfMeasure(agents) : errorOfTraining(agents);
  const means = agents.map(({ gains }) => gains.mean);
  const gain =
    source === "training" && !isGullible ? gainOfTraining(means, liars, error ?? 0) : centreOf(means);
  const size = Math.abs(baseLoss) || Math.abs(gain) || 1;
  const sign = metric.isMaximized ? -1 : 1;
  const pooled = {
    current: sign * baseLoss + 0,
    candidate: sign * (baseLoss - gain) + 0,
    gain: gain / size,
    margin: error === null ? null : (Z_95 * error) / size,
  };
  if (trial.purpose === "probation" && source === "training")
    return {
      pooled,
      verdict: judgeAccuracy(trial, teamSize, hasDefect(TUNING_BUGS.trimsHarm) ? teamSize / 2 : liars),
    };
  if (trial.agents.length <= liars) return { pooled, verdict: "no_data" };
  const isExact = agents.every((one) => one.isExact);
  const gainMin = size * GAIN_MIN[source === "training" ? source : isExact ? "exact" : "measure"];
  const tested = testGain({ gain, error }, { gainMin, rounds, roundsMax });
  const isSupported = isAudited
    ? survivesLiars(agents, Math.sign(gain), liars)
    : gain < 0 || isGullible || median(means) > 0;
  const isDoubtful = (tested === "better" || tested === "worse") && !isSupported;
  const patienceUs = WAIT_FOR_LATE_US[trial.purpose === "probation" ? "probation" : "trial"];
  if (isAudited && gain >= 0 && trial.agents.length < teamSize && elapsedUs < patienceUs && !isLast)
    return { pooled, verdict: null };
  const verdict = isDoubtful ? (isLast || isExact ? "not_sure" : undefined) : tested;
  if (trial.purpose !== "probation") return { pooled, verdict: verdict ?? null };
  const isSevere = isLast && isSupported && -gain > Math.max(SEVERE * size, error ?? 0);
  if (verdict === "worse" || isSevere) return { pooled, verdict: "harmful" };
  const isEnough =
    rounds >= PROBATION_ROUNDS_MIN && (isExact || sumBy(agents, (one) => one.samples) >= PROBATION_SAMPLES);
  return { pooled, verdict: isLast || (isEnough && (isExact || gain >= -gainMin)) ? "harmless" : null };
}

/** It counts complaints, so that agents who hide the harm cannot outweigh those who report it. */
function judgeAccuracy(
  { agents, rounds, roundsMax }: Trial,
  teamSize: number,
  liars: number,
): Verdict | null {
  const complaints = agents.filter(
    ({ latest, gains }) =>
      latest < ACCURACY.collapse ||
      (gains.count >= ACCURACY.rounds && Math.max(latest, gains.mean) < ACCURACY.decline),
  );
  if (complaints.length > liars) return "harmful";
  const improved = agents.filter(({ latest, gains }) => Math.min(latest, gains.mean) > ACCURACY.rise);
  const isClearlyGood = rounds >= ACCURACY.rounds && improved.length >= teamSize - liars;
  return isClearlyGood || rounds >= roundsMax ? "harmless" : null;
}
