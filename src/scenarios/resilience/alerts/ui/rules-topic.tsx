/** The latency with its incidents and thresholds, and below it one row for each rule on the same time axis. */

import type { ReactNode } from "react";
import { TimeAxis } from "../../../../web/picture/axes.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../../web/picture/contract.ts";
import { Link } from "../../../../web/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../../web/picture/picture.tsx";
import { Badge, Box, Label } from "../../../../web/picture/shapes.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { Mark, RuleRecord, RuleRow } from "../view/read-rule-record.ts";

const PLOT = { top: 22, bottom: 150, lowMs: 12, highMs: 2_000 } as const;
const ROW = 44;
const AXIS_Y = PLOT.bottom + 4 * ROW + 8;
const HEIGHT = AXIS_Y + 18;
const SPAN_MIN_S = 300;
const SKIP_MINUTES = 15;
const ORIGIN = { x: 0, y: 0 };
const SIGNS = { detected: "tick", missed: "cross", false: "alert" } as const;
const CURVES = [
  { measure: "p99", tone: "accent", text: "p99 latency: the slowest 1 in 100" },
  { measure: "mean", tone: "vote", text: "mean latency" },
] as const;

const LEGEND: readonly LegendEntry[] = [
  ...CURVES.map(({ tone, text }) => ({
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone={tone} width={2} />,
    text,
  })),
  {
    mark: <Box at={{ x: -8, y: -8 }} width={16} height={16} radius={0} tone="quiet" fill="tint" />,
    text: "incident: a slow server",
  },
  { mark: <Badge at={ORIGIN} sign="tick" />, text: "detected" },
  { mark: <Badge at={ORIGIN} sign="cross" />, text: "missed" },
  { mark: <Badge at={ORIGIN} sign="alert" />, text: "false alarm" },
];

const countOf = ({ marks }: RuleRow, kind: Mark["kind"]): number =>
  marks.filter((mark) => mark.kind === kind).length;
const mistakesOf = (rule: RuleRow): number => countOf(rule, "missed") + countOf(rule, "false");
const titleOf = ({ measure, thresholdMs }: RuleRow): string =>
  `${measure} above ${formatCount(thresholdMs)} ms`;

function tallyOf(rule: RuleRow): string {
  const detected = countOf(rule, "detected");
  return `${detected} of ${detected + countOf(rule, "missed")} found, ${counted(countOf(rule, "false"), "false alarm")}`;
}

function outcomeOf({ rules, incidents }: RuleRecord): TopicOutcome {
  const ranked = rules.toSorted(
    (a, b) => mistakesOf(a) - mistakesOf(b) || countOf(b, "detected") - countOf(a, "detected"),
  );
  const [best, worst] = [ranked[0], ranked.at(-1)];
  if (best === undefined || worst === undefined || rules.every(({ marks }) => marks.length === 0))
    return {
      tone: "neutral",
      text: `Four alert rules watch the same latencies. ${incidents.length > 0 ? "A server is slow, but none has fired yet" : "No server has been slow yet"}.`,
    };
  const first = `“${titleOf(best)}” does best: ${tallyOf(best)}.`;
  if (mistakesOf(worst) === mistakesOf(best))
    return {
      tone: "neutral",
      text: `No rule has made fewer mistakes than another. “${titleOf(best)}”: ${tallyOf(best)}.`,
    };
  return { tone: "warning", text: `${first} “${titleOf(worst)}” does worst: ${tallyOf(worst)}.` };
}

/** The scale is logarithmic, because the thresholds are far apart. */
function yOf(ms: number): number {
  const share = Math.log(Math.max(ms, PLOT.lowMs) / PLOT.lowMs) / Math.log(PLOT.highMs / PLOT.lowMs);
  return PLOT.bottom - (PLOT.bottom - PLOT.top) * Math.min(1, share);
}

interface RuleLineProps {
  readonly rule: RuleRow;
  readonly y: number;
  readonly left: number;
  readonly right: number;
  readonly xOf: (s: number) => number;
  readonly isNarrow: boolean;
}

function RuleLine({ rule, y, left, right, xOf, isNarrow }: RuleLineProps): ReactNode {
  return (
    <>
      <Label at={{ x: 2, y }} anchor="start" size={isNarrow ? 12 : 13} isBold>
        {titleOf(rule)}
      </Label>
      <Label
        at={{ x: right, y }}
        anchor="end"
        size={isNarrow ? 12 : 13}
        tone={mistakesOf(rule) > 0 ? "warning" : "neutral"}
        isBold
      >
        {tallyOf(rule)}
      </Label>
      <Link from={{ x: left, y: y + 19 }} to={{ x: right, y: y + 19 }} width={0.5} />
      {rule.marks.map(({ atS, kind }) => (
        <Badge
          key={`${kind} ${atS}`}
          at={{ x: xOf(atS), y: y + 19 }}
          sign={SIGNS[kind]}
          radius={isNarrow ? 7 : 9}
        />
      ))}
    </>
  );
}

function Timeline({
  record,
  canvas: { width, isNarrow },
}: {
  readonly record: RuleRecord;
  readonly canvas: Canvas;
}): ReactNode {
  const { fromS, points, incidents, rules } = record;
  const toS = Math.max(record.toS, fromS + SPAN_MIN_S);
  const [left, right] = [56, width - 8];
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
          {xOf(incident.toS) - xOf(incident.fromS) < 48 ? null : (
            <Label at={{ x: (xOf(incident.toS) - xOf(incident.fromS)) / 2, y: -9 }} size={11} tone="neutral">
              incident
            </Label>
          )}
        </Box>
      ))}
      {[...new Set(rules.map(({ thresholdMs }) => thresholdMs))].map((ms) => (
        <g key={ms}>
          <Link from={{ x: left, y: yOf(ms) }} to={{ x: right, y: yOf(ms) }} width={1} isDashed />
          <Label at={{ x: left - 4, y: yOf(ms) }} anchor="end" size={11} tone="neutral">
            {`${formatCount(ms)} ms`}
          </Label>
        </g>
      ))}
      {CURVES.map(({ measure, tone }) => (
        <polyline
          key={measure}
          className="picture-link"
          data-tone={tone}
          strokeWidth={1.5}
          points={points
            .map((point) => `${xOf(point.atS).toFixed(1)},${yOf(point[measure]).toFixed(1)}`)
            .join(" ")}
        />
      ))}
      {rules.map((rule, index) => (
        <RuleLine
          key={rule.id}
          y={PLOT.bottom + index * ROW + 16}
          {...{ rule, left, right, xOf, isNarrow }}
        />
      ))}
      <TimeAxis {...{ left, right, fromS, toS }} y={AXIS_Y} />
    </>
  );
}

export function rulesTopic(
  record: RuleRecord,
  { run, transport, playing, drawTimeUs }: TopicInput<"alarms">,
): TopicParts {
  const skip = (): void => transport({ kind: "seek", us: run.nowUs + SKIP_MINUTES * 60_000_000 });
  return {
    outcome: { ...outcomeOf(record), isSteady: true },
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
