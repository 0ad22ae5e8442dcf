/** The latency with its incidents and thresholds, and below it one row for each rule on the same time axis. */

import type { ReactNode } from "react";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link, Polyline } from "#dashboard/parts/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Mark, RuleRecord, RuleRow } from "../view/read-rule-record.ts";

interface ShownRule extends RuleRow {
  /** All that the picture shows, including one that still lasts. */
  readonly incidents: number;
}

interface ShownRecord extends RuleRecord {
  readonly rules: readonly ShownRule[];
}

const PLOT = { top: 22, bottom: 150, lowMs: 12, highMs: 2_000 } as const;
const ROW = 44;
const AXIS_Y = PLOT.bottom + 4 * ROW + 8;
const HEIGHT = AXIS_Y + 18;
const SPAN_MIN_S = 300;
const SKIP_MINUTES = 15;
const ORIGIN = { x: 0, y: 0 };
const SIGNS = { detected: "tick", missed: "cross", masked: "wait", false: "alert" } as const;
const CURVES = [
  { measure: "p99", tone: "accent", text: "p99: 1 call in 100 is slower" },
  { measure: "mean", tone: "vote", text: "mean" },
] as const;

const LEGEND: readonly LegendEntry[] = [
  ...CURVES.map(({ tone, text }) => ({
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone={tone} width={2} />,
    text,
  })),
  {
    mark: <Box at={{ x: -8, y: -8 }} width={16} height={16} radius={0} tone="quiet" fill="tint" />,
    text: "incident",
  },
  {
    mark: <Box at={{ x: -10, y: -4 }} width={20} height={8} radius={2} tone="warning" fill="tint" />,
    text: "alert fires",
  },
  { mark: <Badge at={ORIGIN} sign="tick" />, text: "caught" },
  { mark: <Badge at={ORIGIN} sign="cross" />, text: "missed" },
  { mark: <Badge at={ORIGIN} sign="wait" />, text: "missed: was already firing" },
  { mark: <Badge at={ORIGIN} sign="alert" />, text: "false alarm" },
];

const countOf = ({ marks }: RuleRow, kind: Mark["kind"]): number =>
  marks.filter((mark) => mark.kind === kind).length;
const missesOf = (rule: RuleRow): number => countOf(rule, "missed") + countOf(rule, "masked");
const mistakesOf = (rule: RuleRow): number => missesOf(rule) + countOf(rule, "false");
const titleOf = ({ measure, thresholdMs }: RuleRow): string =>
  `${measure} above ${formatCount(thresholdMs)} ms`;

const scoredOf = (rule: RuleRow): number => countOf(rule, "detected") + missesOf(rule);
const caughtOf = (rule: ShownRule): string => `${countOf(rule, "detected")} of ${rule.incidents}`;
const falseAlarmsOf = (rule: RuleRow): string =>
  countOf(rule, "false") === 0 ? "no false alarm" : counted(countOf(rule, "false"), "false alarm");
const tallyOf = (rule: ShownRule): string =>
  scoredOf(rule) === 0 ? falseAlarmsOf(rule) : `caught ${caughtOf(rule)}, ${falseAlarmsOf(rule)}`;

/** Whether each rule has caught or missed an incident. */
const areScored = (rules: readonly RuleRow[]): boolean => rules.every((rule) => scoredOf(rule) > 0);

/** Undefined until an incident has been scored, and while all rules have made equally many mistakes. */
function bestAndWorst(rules: readonly ShownRule[]): readonly [ShownRule, ShownRule] | undefined {
  if (!areScored(rules)) return undefined;
  const ranked = rules.toSorted(
    (a, b) => mistakesOf(a) - mistakesOf(b) || countOf(b, "detected") - countOf(a, "detected"),
  );
  const [best, worst] = [ranked[0], ranked.at(-1)];
  return best && worst && mistakesOf(best) < mistakesOf(worst) ? [best, worst] : undefined;
}

/** An incident counts as missed only once it is over, so the ongoing one is named separately. */
function flawOf(rule: ShownRule): string {
  if (countOf(rule, "false") >= missesOf(rule)) return `raised ${falseAlarmsOf(rule)}`;
  const cause = rule.measure === "mean" ? "fast calls keep the mean below it" : "latency seldom gets so high";
  const ongoing = scoredOf(rule) < rule.incidents ? " and has not yet caught the ongoing one" : "";
  return `missed ${missesOf(rule)}${ongoing}${countOf(rule, "masked") > 0 ? "" : `: ${cause}`}`;
}

function outcomeOf({ rules, incidents, fromS, toS }: ShownRecord): TopicOutcome {
  const [best, worst] = bestAndWorst(rules) ?? [];
  if (best === undefined || worst === undefined) {
    const progress =
      incidents.length === 0
        ? "No server has been slow yet"
        : areScored(rules)
          ? "So far, each has made as many mistakes as the others"
          : "They are scored when the first incident is over";
    return { tone: "neutral", text: `Four alert rules watch how long calls take. ${progress}.` };
  }
  const minutes = counted(Math.round((toS - fromS) / 60), "minute");
  const tied = rules.filter((rule) => tallyOf(rule) === tallyOf(best)).length;
  const subject = tied > 1 ? `the ${tied} best alerts each` : `the best alert, on ${titleOf(best)},`;
  return {
    tone: "warning",
    text: `In ${minutes}, ${subject} caught ${caughtOf(best)} incidents with ${falseAlarmsOf(best)}. The one on ${titleOf(worst)} ${flawOf(worst)}.`,
  };
}

/** The scale is logarithmic, because the thresholds are far apart. */
function yOf(ms: number): number {
  const share = Math.log(Math.max(ms, PLOT.lowMs) / PLOT.lowMs) / Math.log(PLOT.highMs / PLOT.lowMs);
  return PLOT.bottom - (PLOT.bottom - PLOT.top) * Math.min(1, share);
}

interface RuleLineProps {
  readonly rule: ShownRule;
  readonly y: number;
  readonly left: number;
  readonly right: number;
  readonly xOf: (s: number) => number;
  readonly isBest: boolean;
  readonly isNarrow: boolean;
}

/**
 * Its name and score stand to the left of `y`, or above it in the narrow layout.
 * The marks stand above the bars, where they cannot hide the short gap between two alerts.
 */
function RuleLine({ rule, y, left, right, xOf, isBest, isNarrow }: RuleLineProps): ReactNode {
  return (
    <>
      <Label at={{ x: 2, y: y - (isNarrow ? 19 : 8) }} anchor="start" size={isNarrow ? 12 : 13} isBold>
        {`${titleOf(rule)}${isBest && !isNarrow ? ": best" : ""}`}
      </Label>
      <Label
        at={isNarrow ? { x: right, y: y - 19 } : { x: 2, y: y + 9 }}
        anchor={isNarrow ? "end" : "start"}
        size={12}
        tone={isBest ? "good" : mistakesOf(rule) > 0 ? "warning" : "neutral"}
        isBold={isBest}
      >
        {tallyOf(rule)}
      </Label>
      <Link from={{ x: left, y: y + 11 }} to={{ x: right, y: y + 11 }} width={0.5} />
      {rule.firing.map(({ fromS, toS }) => (
        <Box
          key={fromS}
          at={{ x: xOf(fromS), y: y + 7 }}
          width={xOf(toS) - xOf(fromS)}
          height={8}
          radius={2}
          tone="warning"
          fill="tint"
        />
      ))}
      {rule.marks.map(({ atS, kind }) => (
        <Badge
          key={`${kind} ${atS}`}
          at={{ x: xOf(atS), y: y - 3 }}
          sign={SIGNS[kind]}
          radius={isNarrow ? 7 : 8}
        />
      ))}
    </>
  );
}

function Timeline({
  record,
  canvas: { width, isNarrow },
}: {
  readonly record: ShownRecord;
  readonly canvas: Canvas;
}): ReactNode {
  const { fromS, points, incidents, rules } = record;
  const toS = Math.max(record.toS, fromS + SPAN_MIN_S);
  const [left, right] = [isNarrow ? 56 : 222, width - 8];
  const [best] = bestAndWorst(rules) ?? [];
  const xOf = (s: number): number => left + ((right - left) * Math.max(0, s - fromS)) / (toS - fromS);
  return (
    <>
      {incidents.map((incident) => (
        <Box
          key={incident.fromS}
          at={{ x: xOf(incident.fromS), y: PLOT.top - 4 }}
          width={xOf(incident.toS) - xOf(incident.fromS)}
          height={AXIS_Y - PLOT.top + 4}
          radius={0}
          tone="quiet"
          fill="tint"
        >
          {xOf(incident.toS) - xOf(incident.fromS) < 42 || isNarrow ? null : (
            <Label at={{ x: (xOf(incident.toS) - xOf(incident.fromS)) / 2, y: -9 }} size={12} tone="neutral">
              incident
            </Label>
          )}
        </Box>
      ))}
      {[...new Set(rules.map(({ thresholdMs }) => thresholdMs))].map((ms) => (
        <g key={ms}>
          <Link from={{ x: left, y: yOf(ms) }} to={{ x: right, y: yOf(ms) }} width={1} isDashed />
          <Label at={{ x: left - 4, y: yOf(ms) }} anchor="end" size={isNarrow ? 11 : 12} tone="neutral">
            {`${formatCount(ms)} ms`}
          </Label>
        </g>
      ))}
      <Label at={{ x: 2, y: 9 }} anchor="start" size={12} isBold>
        {isNarrow ? "Latency" : "Latency of calls, log scale"}
      </Label>
      {CURVES.map(({ measure, tone }) => (
        <Polyline
          key={measure}
          tone={tone}
          points={points.map((point) => ({ x: xOf(point.atS), y: yOf(point[measure]) }))}
        />
      ))}
      {rules.map((rule, index) => (
        <RuleLine
          key={rule.id}
          y={PLOT.bottom + index * ROW + 35}
          isBest={best !== undefined && tallyOf(rule) === tallyOf(best)}
          {...{ rule, left, right, xOf, isNarrow }}
        />
      ))}
      <TimeAxis {...{ left, right, fromS, toS }} y={AXIS_Y} />
    </>
  );
}

/** A false alarm counts for as long as a part of its bar is in the picture. */
function shownOf(record: RuleRecord): ShownRecord {
  const earlier: Mark = { atS: record.fromS, kind: "false" };
  const rules = record.rules.map((rule) => ({
    ...rule,
    marks: rule.beginsInFalseAlarm ? [earlier, ...rule.marks] : rule.marks,
    incidents: record.incidents.length,
  }));
  return { ...record, rules };
}

export function rulesTopic(
  recorded: RuleRecord,
  { run, transport, playing, drawTimeUs }: TopicInput<"alarms">,
): TopicParts {
  const record = shownOf(recorded);
  const skip = (): void => transport({ kind: "seek", us: run.nowUs + SKIP_MINUTES * 60_000_000 });
  return {
    outcome: outcomeOf(record),
    action: {
      label: `Skip ahead ${SKIP_MINUTES} minutes`,
      onPress: run.seekPercent === null ? skip : undefined,
      leavesClock: true,
    },
    picture: (
      <Picture
        label="Alert rules"
        description={record.rules.map((rule) => `${titleOf(rule)}: ${tallyOf(rule)}.`).join(" ")}
        legend={LEGEND}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Timeline {...{ record, canvas }} />}
      </Picture>
    ),
  };
}
