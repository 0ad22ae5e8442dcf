/** The last quarter of an hour of `wake-me`, from its samples: latency, incidents, and what each rule made of them. */

import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import { type DrillSample, type DrillState, NO_SCORE } from "../model/wake-me-drill.ts";

export interface Mark {
  readonly atS: number;
  /** `masked` is a miss by a rule whose earlier alert was still open, so that it raised no new one. */
  readonly kind: "detected" | "missed" | "masked" | "false";
}

interface Span {
  readonly fromS: number;
  readonly toS: number;
}

export interface RuleRow {
  readonly id: string;
  readonly measure: "p99" | "mean";
  readonly thresholdMs: number;
  readonly marks: readonly Mark[];
  readonly firing: readonly Span[];
  /** A false alarm was raised before the record begins, and is still open then. It has no mark. */
  readonly beginsInFalseAlarm: boolean;
}

export interface RuleRecord {
  readonly fromS: number;
  readonly toS: number;
  readonly points: readonly { readonly atS: number; readonly p99: number; readonly mean: number }[];
  /** Each lasts until it has left the rules' window. */
  readonly incidents: readonly Span[];
  readonly rules: readonly RuleRow[];
}

const SHOWN_S = 900;
/** The rules' usual interval. */
const POINT_EVERY_S = 5;
const RULES = { light: "p99", fair: "p99", deep: "p99", mean: "mean" } as const;

const secondOf = ({ atUs }: Sample): number => atUs / 1_000_000;
const drillIn = (sample: Sample | undefined): DrillState | undefined =>
  (sample?.custom as DrillSample | undefined)?.drill;

function firingOf(rule: string, samples: readonly Sample[]): readonly Span[] {
  const spans: { fromS: number; toS: number }[] = [];
  let wasFiring = false;
  for (const sample of samples) {
    const isFiring = (sample.custom as DrillSample).firing.includes(rule);
    const last = spans.at(-1);
    if (wasFiring && last !== undefined) last.toS = secondOf(sample);
    else if (isFiring) spans.push({ fromS: secondOf(sample), toS: secondOf(sample) });
    wasFiring = isFiring;
  }
  return spans;
}

function marksOf(rule: string, samples: readonly Sample[]): readonly Mark[] {
  return samples.flatMap((sample, i): Mark[] => {
    const [before, now] = [drillIn(samples[i - 1]), drillIn(sample)];
    if (before === undefined || now === undefined || before === now) return [];
    const [was, is] = [before.scores[rule] ?? NO_SCORE, now.scores[rule] ?? NO_SCORE];
    const atS = secondOf(sample);
    const { current } = before;
    const isDetected = is.found > was.found;
    const isMissed =
      current && current.fromUs !== now.current?.fromUs && !current.foundBy.includes(rule) && !isDetected;
    return [
      ...(isDetected ? [{ atS, kind: "detected" } as const] : []),
      ...(isMissed
        ? [
            {
              atS: (Math.max(current.fromUs, samples[0]?.atUs ?? 0) / 1_000_000 + atS) / 2,
              kind: "missed",
            } as const,
          ]
        : []),
      ...(is.falseCalls > was.falseCalls ? [{ atS, kind: "false" } as const] : []),
    ];
  });
}

/** Whether the rule's alert at the last of these samples is a false alarm. */
function endsInFalseAlarm(rule: string, samples: readonly Sample[]): boolean {
  const quiet = samples.findLast((sample) => !(sample.custom as DrillSample).firing.includes(rule));
  const countAt = (sample: Sample | undefined): number => drillIn(sample)?.scores[rule]?.falseCalls ?? 0;
  return countAt(samples.at(-1)) > countAt(quiet);
}

export function readRuleRecord({ samples: all, world }: Run): RuleRecord {
  const last = all.at(-1) as Sample;
  const toS = secondOf(last);
  // The record does not begin within an incident, whose detection would be cut off.
  const first = Math.max(
    0,
    all.findLastIndex((sample) => secondOf(sample) <= toS - SHOWN_S && !drillIn(sample)?.current),
  );
  const samples = all.slice(first);
  const incidents = new Map<number, number>();
  for (const sample of samples) {
    const fromUs = drillIn(sample)?.current?.fromUs;
    if (fromUs !== undefined) incidents.set(fromUs / 1_000_000, secondOf(sample));
  }
  return {
    fromS: secondOf(samples[0] ?? last),
    toS,
    points: samples.flatMap((sample) => {
      const [p99, mean] = [sample.charts["slowest"]?.["p99"], sample.charts["mean"]?.["answer"]];
      const atS = secondOf(sample);
      return p99 && mean && atS % POINT_EVERY_S === 0
        ? { atS, p99: Math.round(p99), mean: Math.round(mean) }
        : [];
    }),
    incidents: Array.from(incidents, ([fromS, toS]) => ({ fromS, toS })),
    rules: Object.entries(RULES).map(([id, measure]) => {
      const threshold = last.charts[measure === "p99" ? "slowest" : "mean"]?.[id];
      const thresholdMs = threshold ?? Number(world.parameters[`${id}Ms`]);
      const firing = firingOf(id, samples);
      const isMasked = ({ kind, atS }: Mark): boolean =>
        kind === "missed" && firing.some((span) => span.fromS <= atS && atS <= span.toS);
      const marks = marksOf(id, samples).map(
        (mark): Mark => (isMasked(mark) ? { ...mark, kind: "masked" } : mark),
      );
      const beginsInFalseAlarm = endsInFalseAlarm(id, all.slice(0, first + 1));
      return { id, measure, thresholdMs, marks, firing, beginsInFalseAlarm };
    }),
  };
}
